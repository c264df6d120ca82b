package io.genericark.kithost.host;

import io.genericark.api.Ability;
import io.genericark.api.KitException;
import io.genericark.api.RecoveryKit;
import io.genericark.kitclient.protocol.ActionRequest;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.Outcome;
import io.genericark.kithost.script.InstalledKit;
import io.genericark.kithost.script.KeptKit;
import io.genericark.kithost.script.KeptKits;
import io.genericark.kithost.script.StartedKits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Notes which version of a script kit has started a service, and adds the way back to it when an untried version fails to. A start counts
 * once a check has confirmed it. Thread-safe; the actions of one resource come one at a time.
 */
final class KitStarts {
    private static final Logger LOG = LoggerFactory.getLogger(KitStarts.class);

    /** What a mistake in a script ends in. */
    private static final Set<Outcome> THROWN = Set.of(Outcome.BROKEN, Outcome.NOT_STARTED, Outcome.DENIED);

    private final Catalogue catalogue;
    private final KeptKits copies;
    private final StartedKits started;
    private final Map<String, KeptKit> unconfirmed = new ConcurrentHashMap<>();

    KitStarts(Catalogue catalogue, KeptKits copies, StartedKits started) {
        this.catalogue = catalogue;
        this.copies = copies;
        this.started = started;
    }

    /** Takes the answer of a kit, and returns it with any advice. */
    KitCall.Answer after(ActionRequest request, RecoveryKit kit, KitCall.Answer answer) {
        String tag = request.tag();
        if (request.action() == KitAction.RESTORE) {
            unconfirmed.remove(tag);
            if (answer.outcome() == Outcome.OK) {
                copies.of(tag).ifPresent(version -> unconfirmed.put(tag, version));
            }
        }
        boolean isRunning = request.action() == KitAction.QUICK_CHECK
                && (answer.outcome() == Outcome.HEALTHY || answer.outcome() == Outcome.DRIFTED);
        if (isRunning || !kit.abilities().contains(Ability.QUICK_CHECK)) {
            Optional.ofNullable(unconfirmed.remove(tag)).ifPresent(this::remember);
        }
        boolean isStart = request.action() == KitAction.RESTORE || request.action() == KitAction.RECOVER;
        return isStart && THROWN.contains(answer.outcome()) ? withWayBack(request.kit(), answer) : answer;
    }

    /** The copy with which the resource was restored is about to be deleted. */
    void forget(String tag) {
        unconfirmed.remove(tag);
    }

    private void remember(KeptKit version) {
        try {
            started.remember(version);
        } catch (IOException | UncheckedIOException e) {
            LOG.warn("cannot keep the version of kit {} that has started a service: {}", version.name(), e.toString());
        }
    }

    private KitCall.Answer withWayBack(String kit, KitCall.Answer answer) {
        try {
            Optional<InstalledKit> installed = catalogue.installed(kit);
            Optional<String> advice =
                    installed.isEmpty() ? Optional.empty() : started.wayBack(Catalogue.bare(kit), installed.get());
            return advice.map(text -> KitCall.Answer.of(answer.outcome(), answer.reason() + ". " + text))
                    .orElse(answer);
        } catch (IOException | UncheckedIOException | KitException e) {
            LOG.warn("cannot tell whether this version of kit {} has started a service: {}", kit, e.toString());
            return answer;
        }
    }
}
