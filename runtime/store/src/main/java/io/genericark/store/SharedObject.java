package io.genericark.store;

import java.nio.ByteBuffer;

/**
 * One small object that is replaced only over exactly the version that its writer has seen.
 *
 * <p>Every call blocks until it is answered, at most for the time that the implementation was given. A write whose answer is lost may
 * still arrive later. It does no harm then: if the object has changed meanwhile, its condition no longer holds.
 */
public interface SharedObject extends AutoCloseable {
    /** Where the object is, in the words of the configuration, such as {@code s3://bucket/key}. */
    String location();

    /** Whether the object is in a file system. One that is not mounted looks as if the object had been removed. */
    default boolean isInFileSystem() {
        return false;
    }

    ReadAnswer read();

    /** Makes the object, if there is none. */
    WriteAnswer create(ByteBuffer content);

    /** Replaces the object, if it still has this version. */
    WriteAnswer replace(String version, ByteBuffer content);

    @Override
    void close();
}
