package io.genericark.store.objects;

import io.genericark.core.Diagnostic;
import io.genericark.store.SharedObject;
import io.genericark.store.WriteAnswer;
import io.genericark.store.s3.S3Object;
import java.nio.ByteBuffer;
import java.util.Optional;

/**
 * Whether a service keeps its conditions. Some that speak the protocol of S3 ignore them: two nodes could both have the third vote.
 */
public final class ConditionCheck {
    private static final String NO_VERSION = "\"00000000000000000000000000000000\"";

    private ConditionCheck() {}

    /**
     * Tries two writes that must be refused. For an object that was just created and that nobody else uses yet: a service that ignores the
     * conditions replaces it, by the same content.
     *
     * @param content of the object
     * @return why the object cannot be the third vote; empty if it can
     */
    public static Optional<Diagnostic> problem(SharedObject object, ByteBuffer content) {
        return problem(object, "a write over another version", object.replace(NO_VERSION, content.duplicate()))
                .or(() -> problem(object, "creating it a second time", object.create(content.duplicate())));
    }

    private static String service(SharedObject object) {
        return object instanceof S3Object inS3 ? inS3.service() : "its file system";
    }

    private static Optional<Diagnostic> problem(SharedObject object, String tried, WriteAnswer answer) {
        return switch (answer) {
            case WriteAnswer.Conflict refused -> Optional.empty();
            case WriteAnswer.Written ignored ->
                Optional.of(Diagnostic.error(
                        object.location() + " cannot be the third vote",
                        service(object) + " accepted " + tried + ": it ignores the conditions of writes, so both nodes"
                                + " could act at once",
                        "use a bucket of Amazon S3, or a directory on NFS or EFS"));
            case WriteAnswer.Missing missing ->
                Optional.of(Diagnostic.error(
                        object.location() + " cannot be the third vote",
                        "it was gone when " + tried + " was tried",
                        "find out what deletes it, and try again"));
            case WriteAnswer.Unknown unknown -> Optional.of(unknown.problem());
            case WriteAnswer.Denied denied -> Optional.of(denied.problem());
        };
    }
}
