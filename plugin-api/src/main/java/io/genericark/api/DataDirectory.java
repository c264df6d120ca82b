package io.genericark.api;

import java.nio.file.Path;
import java.util.Optional;

/**
 * A kit whose service must start only on the data that its last owner wrote. The runtime keeps the file {@code ark-mark} in that directory,
 * and calls neither {@code restore} nor {@code recover} where the file is missing or out of date. That holds on Linux, unless the resource
 * has the policy {@code replication} or {@code data-origin=any}.
 *
 * @since 0.8.0
 */
public interface DataDirectory {
    /**
     * Names the directory. It must not block, and must not touch the disk.
     *
     * @param parameters those of the resource on this node
     * @return an absolute path; empty if this resource keeps no data
     */
    Optional<Path> dataDirectory(Parameters parameters);
}
