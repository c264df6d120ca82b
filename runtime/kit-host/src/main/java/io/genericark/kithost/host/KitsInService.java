package io.genericark.kithost.host;

import io.genericark.api.KitException;
import io.genericark.api.RecoveryKit;
import io.genericark.kitclient.protocol.ActionRequest;
import io.genericark.kitclient.protocol.KitAction;
import io.genericark.kitclient.protocol.Outcome;
import io.genericark.kithost.script.ExecutableKit;
import io.genericark.kithost.script.InstalledKit;
import io.genericark.kithost.script.KeptKit;
import io.genericark.kithost.script.KeptKits;
import io.genericark.kithost.script.StartedKits;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Chooses the version of a script kit or jar for each action, so that a change of its files never stops a healthy service.
 *
 * <pre>
 * restore                                        the installed version, of which a copy is kept
 * the kit is deleted, broken or incomplete       the copy, with a warning
 * the kit was edited, and its check passes       the edited version, which replaces the copy
 * its check fails, and that of the copy passes   the copy, with a warning
 * its remove fails                               the copy removes the resource
 * </pre>
 *
 * Thread-safe; the actions of one resource that change its version come one at a time.
 */
final class KitsInService {
    private static final Logger LOG = LoggerFactory.getLogger(KitsInService.class);
    /** Calls a kit for the action. Whatever the kit throws is in the answer. */
    interface Call {
        KitCall.Answer with(RecoveryKit kit);
    }

    /**
     * A resource that does not use the installed version.
     *
     * @param failedKey of the installed version, if that has failed a check which the copy passed
     */
    private record HeldBack(KeptKit kept, String failedKey) {}

    private static final Set<KitAction> OF_A_RUNNING_SERVICE =
            Set.of(KitAction.QUICK_CHECK, KitAction.DEEP_CHECK, KitAction.DATA_CHECK, KitAction.PREPARE_MOVE);

    /** An action starts after such a load, however short its timeout. */
    private static final long SHORT_LOAD_MILLIS = 4_000;

    private final Catalogue catalogue;
    private final KeptKits copies;
    private final Optional<KitStarts> starts;
    private final Map<String, HeldBack> heldBack = new ConcurrentHashMap<>();

    /** @param started empty in a trial, whose author does not want to go back */
    KitsInService(Catalogue catalogue, KeptKits copies, Optional<StartedKits> started) {
        this.catalogue = catalogue;
        this.copies = copies;
        this.starts = started.map(kits -> new KitStarts(catalogue, copies, kits));
    }

    /** What the node reports for a kit that is held back, so that no advice spreads the damaged version. */
    Optional<KeptKit> heldBackVersion(String kit) {
        return heldBack.values().stream()
                .map(HeldBack::kept)
                .filter(kept -> kept.name().equals(kit))
                .findFirst();
    }

    /** The tags of the resources that do not use the installed version. */
    List<String> heldBack() {
        return heldBack.keySet().stream().sorted().toList();
    }

    /** Throws only before a kit is called. */
    KitCall.Answer perform(ActionRequest request, ActionContext ctx, Call call)
            throws KitException, InterruptedException {
        Call observed = kit -> {
            KitCall.Answer answer = call.with(kit);
            return starts.map(all -> all.after(request, kit, answer)).orElse(answer);
        };
        return withChosenVersion(request, ctx, observed);
    }

    private KitCall.Answer withChosenVersion(ActionRequest request, ActionContext ctx, Call call)
            throws KitException, InterruptedException {
        if (!catalogue.isLoaded(request.kit()) && loadsTooLong(request, ctx)) {
            return notLoaded(
                    request,
                    "loading kit " + request.kit() + " took most of the time for "
                            + request.action().word());
        }
        if (request.action() == KitAction.RESTORE) {
            return call.with(forRestore(request, ctx));
        }
        Optional<KeptKit> kept = request.epoch() > 0 || OF_A_RUNNING_SERVICE.contains(request.action())
                ? copies.of(request.tag()).filter(copy -> copy.name().equals(Catalogue.bare(request.kit())))
                : Optional.empty();
        return kept.isPresent() ? inServiceIfTrusted(request, ctx, call, kept.get()) : withoutCopy(request, ctx, call);
    }

    /** A kit that is called with a small part of its time would fail for no fault of the resource. */
    private boolean loadsTooLong(ActionRequest request, ActionContext ctx) throws KitException {
        var _ = catalogue.installed(request.kit());
        long left = ctx.timeLeft().toMillis();
        return (request.action().isReadOnly() || isRepeated(request))
                && request.timeoutMillis() - left > Math.max(left, SHORT_LOAD_MILLIS);
    }

    /** Whether the node orders this action again if its kit was not loaded in time. */
    static boolean isRepeated(ActionRequest request) {
        return request.action() == KitAction.RESTORE || request.action() == KitAction.REMOVE;
    }

    private static KitCall.Answer notLoaded(ActionRequest request, String why) {
        return KitCall.Answer.of(isRepeated(request) ? Outcome.NOT_LOADED : Outcome.UNKNOWN, why);
    }

    private RecoveryKit forRestore(ActionRequest request, ActionContext ctx) throws KitException, InterruptedException {
        RecoveryKit found = catalogue.find(request.kit());
        Optional<InstalledKit> installed = catalogue.installed(request.kit());
        Optional<KeptKit> kept = installed.flatMap(version -> keep(request, ctx, version));
        if (kept.isEmpty()) {
            forget(request.tag());
        }
        Optional<RecoveryKit> usable = installed.flatMap(InstalledKit::kit);
        return usable.isEmpty() && kept.isPresent() ? kept.get().kit() : usable.orElse(found);
    }

    /** A service that an earlier version of ark has restored gets its copy at its first good check, a standby when it follows. */
    private KitCall.Answer withoutCopy(ActionRequest request, ActionContext ctx, Call call)
            throws KitException, InterruptedException {
        RecoveryKit found = catalogue.find(request.kit());
        Optional<InstalledKit> installed = catalogue
                .installed(request.kit())
                .filter(version -> version.kit().isPresent());
        RecoveryKit kit = installed.flatMap(InstalledKit::kit).orElse(found);
        addMissingReleaseStep(kit, ctx);
        KitCall.Answer answer = call.with(kit);
        if ((isRegularCheck(request) && isGood(answer)) || follows(request, answer)) {
            installed.ifPresent(version -> keep(request, ctx, version));
        }
        return answer;
    }

    /** The copy of a jar is no help once it cannot be loaded, as when its signer is no longer trusted. */
    private KitCall.Answer inServiceIfTrusted(ActionRequest request, ActionContext ctx, Call call, KeptKit kept)
            throws KitException, InterruptedException {
        try {
            return inService(request, ctx, call, kept);
        } catch (KitException e) {
            if (!kept.isJar() || e.kind() != KitException.Kind.DENIED) {
                throw e;
            }
            ctx.log().warn("{}: {}", e.what(), e.why());
            forget(request.tag());
            return withoutCopy(request, ctx, call);
        }
    }

    private KitCall.Answer inService(ActionRequest request, ActionContext ctx, Call call, KeptKit kept)
            throws KitException, InterruptedException {
        InstalledKit installed = catalogue.installed(request.kit()).orElse(null);
        if (installed == null) {
            String why = kept.isJar() ? "its jar is missing or refused" : catalogue.whyNotInstalled(request.kit());
            return withCopy(request, ctx, call, kept, why);
        }
        if (kept.is(installed) && installed.kit().isPresent()) {
            holdBack(request, null);
            addMissingReleaseStep(installed.kit().get(), ctx);
            return call.with(installed.kit().get());
        }
        Optional<String> objection = installed.objection(kept);
        if (objection.isPresent()) {
            return withCopy(request, ctx, call, kept, objection.get());
        }
        return request.action() == KitAction.QUICK_CHECK
                ? tryCheck(request, ctx, call, kept, installed)
                : tryAction(request, ctx, call, kept, installed);
    }

    private KitCall.Answer withCopy(ActionRequest request, ActionContext ctx, Call call, KeptKit kept, String why)
            throws KitException, InterruptedException {
        holdBack(request, new HeldBack(kept, ""));
        if (request.action() == KitAction.QUICK_CHECK) {
            useReleaseStepOf(kept.kit(), ctx);
            ctx.warn(warning(request, why));
        }
        return call.with(kept.kit());
    }

    private KitCall.Answer tryCheck(
            ActionRequest request, ActionContext ctx, Call call, KeptKit kept, InstalledKit installed)
            throws KitException, InterruptedException {
        RecoveryKit edited = installed.kit().orElseThrow();
        HeldBack before = heldBack.get(request.tag());
        if (before != null
                && before.failedKey().equals(hung(installed))) { // it would use up the time of this check, too
            useReleaseStepOf(kept.kit(), ctx);
            ctx.warn(warning(request, "its new quickCheck does not end"));
            return call.with(kept.kit());
        }
        KitCall.Answer answer = call.with(edited);
        if (isGood(answer) || (answer.outcome() == Outcome.UNSUPPORTED && request.mayChange())) {
            if (isRegularCheck(request)) {
                useReleaseStepOf(edited, ctx);
                keep(request, ctx, installed);
            }
            return answer;
        }
        if (answer.outcome() == Outcome.CANCELLED || answer.outcome() == Outcome.UNSUPPORTED) {
            return answer;
        }
        if (ctx.timeLeft().isZero()) {
            holdBack(request, new HeldBack(kept, hung(installed)));
            return KitCall.Answer.of(Outcome.UNKNOWN, answer.reason());
        }
        KitCall.Answer proven = call.with(kept.kit());
        if (!isGood(proven)) {
            return answer.outcome() == Outcome.UNKNOWN ? proven : answer;
        }
        holdBack(request, new HeldBack(kept, installed.key()));
        useReleaseStepOf(kept.kit(), ctx);
        ctx.warn(warning(request, "only its new quickCheck fails (" + answer.reason() + ")"));
        return proven;
    }

    private KitCall.Answer tryAction(
            ActionRequest request, ActionContext ctx, Call call, KeptKit kept, InstalledKit installed)
            throws KitException, InterruptedException {
        HeldBack held = heldBack.get(request.tag());
        if (held != null && List.of(installed.key(), hung(installed)).contains(held.failedKey())) {
            return call.with(kept.kit());
        }
        KitCall.Answer answer = call.with(installed.kit().orElseThrow());
        if (follows(request, answer)) {
            keep(request, ctx, installed);
        }
        boolean mayRetry = answer.outcome() == Outcome.BROKEN || answer.outcome() == Outcome.DENIED;
        return stops(request) && mayRetry ? call.with(kept.kit()) : answer;
    }

    /** An earlier version of ark may have restored the resource without the release step that its kit has now. */
    private static void addMissingReleaseStep(RecoveryKit kit, ActionContext ctx) {
        if (isRegularCheck(ctx.request())
                && kit instanceof ExecutableKit executables
                && executables.hasReleaseStep()
                && !ctx.hasSavedReleaseSteps()) {
            useReleaseStepOf(kit, ctx);
        }
    }

    /** Points a release step that runs a file of the kit at this version. A failure here must not keep the check from running. */
    private static void useReleaseStepOf(RecoveryKit kit, ActionContext ctx) {
        if (kit instanceof ExecutableKit executables && ctx.request().mayChange()) {
            try {
                ctx.readParameters(kit); // the step of an init script contains them
                executables.registerReleaseStep(ctx);
            } catch (KitException | UncheckedIOException | IllegalArgumentException e) {
                ctx.warn("the release step of " + ctx.tag() + " is missing, or runs another version of its kit: "
                        + Reasons.of(e.getCause() == null ? e : e.getCause()));
            }
        }
    }

    private static String hung(InstalledKit installed) {
        return "hung " + installed.key();
    }

    private String warning(ActionRequest request, String why) {
        boolean isJar = copies.of(request.tag()).filter(KeptKit::isJar).isPresent();
        return "kit " + request.kit() + " has changed, and the previous version stays in use: " + why
                + ". Next: " + (isJar ? "ark plugin list, ark plugin rollback PLUGIN" : "fix its files on this node")
                + "; if the change is intended, take " + request.tag()
                + " out of service and restore it";
    }

    private static boolean isRegularCheck(ActionRequest request) {
        return request.action() == KitAction.QUICK_CHECK && request.epoch() > 0;
    }

    private static boolean stops(ActionRequest request) {
        return request.action() == KitAction.REMOVE || request.action() == KitAction.UNFOLLOW;
    }

    private static boolean follows(ActionRequest request, KitCall.Answer answer) {
        return request.action() == KitAction.FOLLOW && answer.outcome() == Outcome.OK;
    }

    private static boolean isGood(KitCall.Answer answer) {
        return answer.outcome() == Outcome.HEALTHY || answer.outcome() == Outcome.DRIFTED;
    }

    /** An administrator's inspection changes nothing. */
    private void holdBack(ActionRequest request, @Nullable HeldBack next) {
        if (request.epoch() > 0) {
            HeldBack before = next == null ? heldBack.remove(request.tag()) : heldBack.put(request.tag(), next);
            if (!Objects.equals(before, next)) {
                catalogue.reportAgain();
            }
        }
    }

    private Optional<KeptKit> keep(ActionRequest request, ActionContext ctx, InstalledKit installed) {
        if (catalogue.isJarOfTheProject(request.kit())) {
            forget(request.tag());
            return Optional.empty();
        }
        try {
            KeptKit kept = copies.keep(request.tag(), Catalogue.bare(request.kit()), installed);
            holdBack(request, null);
            return Optional.of(kept);
        } catch (IOException | UncheckedIOException e) {
            ctx.log().warn("cannot keep a copy of kit {}, so do not change its files: {}", request.kit(), e.toString());
            return Optional.empty();
        }
    }

    /** Deletes the copy that a resource no longer needs. */
    void forget(String tag) {
        starts.ifPresent(all -> all.forget(tag));
        if (heldBack.remove(tag) != null) {
            catalogue.reportAgain();
        }
        try {
            copies.forget(tag);
        } catch (IOException e) {
            LOG.warn("cannot delete the copy of the kit of {}, which is no longer needed: {}", tag, e.toString());
        }
    }
}
