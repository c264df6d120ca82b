package io.genericark.kithost.host;

import io.genericark.api.DataCheck;
import io.genericark.api.NodeCheck;
import io.genericark.api.Plannable;
import io.genericark.api.Preflight;
import io.genericark.api.Traceable;
import io.genericark.kitclient.secrets.Masking;

/** The answer of a kit with all secrets masked. */
final class MaskedAnswer {

    private MaskedAnswer() {}

    static KitCall.Answer of(KitCall.Answer answer, Masking masking) {
        return new KitCall.Answer(
                answer.outcome(),
                masking.apply(answer.reason()),
                masking.apply(answer.warning()),
                answer.plan().map(plan -> of(plan, masking)),
                answer.traces().stream().map(trace -> of(trace, masking)).toList(),
                answer.findings().stream().map(finding -> of(finding, masking)).toList(),
                answer.copies().stream().map(copy -> of(copy, masking)).toList(),
                masking.apply(answer.snapshot()),
                answer.position(),
                answer.primary(),
                answer.verdict()
                        .map(found -> new NodeCheck.Verdict(
                                found.state(), Reasons.line(masking.apply(found.reason())), found.by())),
                answer.files().stream().map(masking::applyToPath).toList());
    }

    private static DataCheck.Copy of(DataCheck.Copy copy, Masking masking) {
        return new DataCheck.Copy(copy.node(), copy.state(), masking.apply(copy.why()), masking.apply(copy.next()));
    }

    private static Plannable.Plan of(Plannable.Plan plan, Masking masking) {
        return new Plannable.Plan(
                plan.steps().stream()
                        .map(step -> new Plannable.Step(
                                masking.apply(step.target()), masking.apply(step.change()), masking.apply(step.why())))
                        .toList(),
                plan.remarks().stream().map(masking::apply).toList());
    }

    private static Traceable.Trace of(Traceable.Trace trace, Masking masking) {
        return new Traceable.Trace(
                masking.apply(trace.from()),
                trace.hops().stream()
                        .map(hop -> new Traceable.Hop(
                                masking.apply(hop.at()), masking.apply(hop.to()), masking.apply(hop.why())))
                        .toList(),
                trace.verdict(),
                masking.apply(trace.reason()));
    }

    private static Preflight.Finding of(Preflight.Finding finding, Masking masking) {
        return new Preflight.Finding(
                finding.severity(),
                masking.apply(finding.what()),
                masking.apply(finding.why()),
                masking.apply(finding.next()));
    }
}
