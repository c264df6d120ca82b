package io.genericark.shell.view;

import io.genericark.core.Message;
import io.genericark.core.Tag;
import io.genericark.core.placement.Placement;
import io.genericark.core.rules.UnprotectedServices;
import java.util.Objects;

/** A service that its node left running: nothing stops it there, and no other node starts it. */
final class UnprotectedProblem {
    private UnprotectedProblem() {}

    static Problem of(ClusterSnapshot snapshot, Placement placement, Tag name) {
        var owner = Objects.requireNonNull(placement.owner());
        return Problem.warning(
                name.value(),
                Message.of(
                        "{} is unprotected since ark was stopped on {}, {}: no other node takes it over, even if"
                                + " that machine dies",
                        name,
                        owner,
                        DurationText.ago(snapshot.millisSince(placement.sinceMillis()))),
                UnprotectedServices.next(owner));
    }
}
