package io.genericark.store;

import io.genericark.core.Diagnostic;
import io.genericark.keys.ClusterKeys;
import java.util.Optional;
import java.util.UUID;

/** Makes the object of a store that a running cluster is to get. */
public final class NewStore {
    private NewStore() {}

    /**
     * Makes the object, at rest. Blocks.
     *
     * @param store its name; no other object may have it
     * @param unusable the store of this cluster in this place, whose object may be replaced. An object that is damaged, or sealed with
     *     a key that is gone, is taken to be that one
     * @return why it was not made
     */
    public static Optional<Diagnostic> make(
            SharedObject object, ClusterKeys keys, UUID store, Optional<UUID> unusable) {
        var format = new StoreFormat(object.location(), keys);
        var first = format.seal(StoreRecord.first(store, 0), keys.signing());
        return switch (object.read()) {
            case ReadAnswer.Unreachable unreachable -> Optional.of(unreachable.problem());
            case ReadAnswer.Missing _ -> problem(object, object.create(first));
            case ReadAnswer.Found found -> {
                try {
                    var present = format.open(found.content()).record().store();
                    yield unusable.filter(present::equals).isPresent()
                            ? problem(object, object.replace(found.version(), first))
                            : Optional.of(inUse(object));
                } catch (StoreException e) {
                    yield unusable.isPresent() && StoreFormat.hasHeader(found.content())
                            ? problem(object, object.replace(found.version(), first))
                            : problem(e.answer());
                }
            }
        };
    }

    private static Optional<Diagnostic> problem(StoreAnswer answer) {
        return answer instanceof StoreAnswer.Unavailable(Diagnostic problem) ? Optional.of(problem) : Optional.empty();
    }

    private static Optional<Diagnostic> problem(SharedObject object, WriteAnswer answer) {
        return switch (answer) {
            case WriteAnswer.Written _ -> Optional.empty();
            case WriteAnswer.Conflict _, WriteAnswer.Missing _ -> Optional.of(inUse(object));
            case WriteAnswer.Unknown unknown -> Optional.of(unknown.problem());
            case WriteAnswer.Denied denied -> Optional.of(denied.problem());
        };
    }

    private static Diagnostic inUse(SharedObject object) {
        return Diagnostic.error(
                "the store " + object.location() + " is in use already",
                "a cluster that exists, or an earlier one, has written it",
                "name another place, or remove the object if no cluster needs it");
    }
}
