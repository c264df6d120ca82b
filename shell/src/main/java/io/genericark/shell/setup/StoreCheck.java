package io.genericark.shell.setup;

import io.genericark.core.Diagnostic;
import io.genericark.core.Message;
import io.genericark.keys.ClusterKeys;
import io.genericark.keys.KeyFileText;
import io.genericark.store.NewStore;
import io.genericark.store.ReadAnswer;
import io.genericark.store.aws.AwsEnvironment;
import io.genericark.store.directory.DirectoryObject;
import io.genericark.store.objects.ConditionCheck;
import io.genericark.store.objects.SharedObjects;
import io.genericark.store.objects.StoreAddress;
import io.genericark.store.objects.StoreAddressException;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;

/**
 * Whether this machine can use a place as the third vote. It leaves nothing there. Blocks, but not for ever.
 *
 * <p>In a directory it makes a store of its own for a moment, by the steps of {@code ark cluster store add}. An object in S3 is only read, because
 * nothing may delete it; and only behind an endpoint that the user has named, so that setting up a machine never waits for AWS.
 */
public final class StoreCheck {
    private static final Duration WITHIN = Duration.ofSeconds(10);

    private StoreCheck() {}

    /** What may be at the place. */
    enum Expected {
        /** The location must hold no store yet: a new cluster never takes one over. */
        NOTHING,
        /** The location may hold a store, because the cluster may have formed already. */
        ANY
    }

    /**
     * Why the cluster's store cannot be used; empty if it can, or if the cluster has none.
     *
     * @throws IllegalArgumentException when its place cannot be read; the message says why
     */
    static Optional<Diagnostic> problem(ClusterSettings cluster, Place node, Expected expected) {
        return cluster.store().flatMap(text -> problem(parse(text), node, expected));
    }

    static StoreAddress parse(String text) {
        try {
            return StoreAddress.parse(text, Path.of("").toAbsolutePath());
        } catch (StoreAddressException e) {
            throw new IllegalArgumentException(e.problem().sentence(), e);
        }
    }

    private static Optional<Diagnostic> problem(StoreAddress place, Place node, Expected expected) {
        return switch (place) {
            case StoreAddress.InDirectory shared ->
                reading(shared, node, expected).or(() -> writing(shared.directory()));
            case StoreAddress.InS3 s3 ->
                s3.object().endpoint().isPresent() ? reading(s3, node, expected) : Optional.empty();
        };
    }

    private static Optional<Diagnostic> reading(StoreAddress place, Place node, Expected expected) {
        try (var object = SharedObjects.open(
                place, () -> AwsEnvironment.ofThisProcess().withSecrets(node.secretsDir()), WITHIN)) {
            return switch (object.read()) {
                case ReadAnswer.Unreachable unreachable -> Optional.of(unreachable.problem());
                case ReadAnswer.Missing _ -> Optional.empty();
                case ReadAnswer.Found _ ->
                    expected == Expected.ANY
                            ? Optional.empty()
                            : Optional.of(Diagnostic.error(
                                    Message.of("the store {} is in use already", place.location()),
                                    Message.of("a cluster that exists, or an earlier one, has written it"),
                                    Message.of("name another place, or remove the object if no cluster needs it")));
            };
        }
    }

    private static Optional<Diagnostic> writing(Path directory) {
        try (var scratch = ScratchDirectory.in(directory);
                var object = new DirectoryObject(scratch.path(), WITHIN)) {
            var keys = ClusterKeys.of(KeyFileText.random().keys());
            return NewStore.make(object, keys, UUID.randomUUID(), Optional.empty())
                    .or(() -> ConditionCheck.problem(object));
        } catch (IOException e) {
            return Optional.of(Diagnostic.error(
                    Message.of("the shared directory {} cannot be written", directory),
                    Message.literal(e.toString()),
                    Message.of("let the user of this node write there; on NFS, check root_squash")));
        }
    }
}
