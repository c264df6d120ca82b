package io.genericark.api;

import java.util.List;

/**
 * What the runtime sets up for the programs of a {@link DaemonKit}, as a unit file of systemd would. Begin with {@link #NONE}:
 *
 * {@snippet :
 * return Surroundings.NONE.withWorkingDirectory("/srv/shop").withEnvironment("PORT=%{port}").withLimitNofile("65536");
 * }
 *
 * <p>In each value, <code>%{NAME}</code> stands for the resource's parameter of that name. An empty value declares nothing. Windows has only the
 * directory and the variables.
 *
 * @param workingDirectory an absolute path; the start fails without that directory
 * @param environment variables, each as {@code NAME=VALUE}
 * @param environmentFile an absolute path of a file of such lines, which override them. After a {@code -}, the file may be missing
 * @param runtimeDirectory the name of a directory in {@code /run}, which belongs to the kit's user from the start until the stop
 * @param limitNofile how many files each process may open: a number, or {@code SOFT:HARD}
 * @param memoryMax a size such as {@code 2G}; the check fails while the processes together use more
 * @param beforeStartAsRoot a line for {@code /bin/sh}, which runs before each {@code restore} as the runtime's user, and must succeed
 * @since 0.8.0
 */
public record Surroundings(
        String workingDirectory,
        List<String> environment,
        String environmentFile,
        String runtimeDirectory,
        String limitNofile,
        String memoryMax,
        String beforeStartAsRoot) {

    /** Declares nothing. */
    public static final Surroundings NONE = new Surroundings("", List.of(), "", "", "", "", "");

    /** Copies the variables. */
    public Surroundings {
        environment = List.copyOf(environment);
    }

    /**
     * Sets {@link #workingDirectory()}.
     *
     * @param value the new value
     * @return a copy
     */
    public Surroundings withWorkingDirectory(String value) {
        return new Surroundings(
                value, environment, environmentFile, runtimeDirectory, limitNofile, memoryMax, beforeStartAsRoot);
    }

    /**
     * Sets {@link #environment()}.
     *
     * @param value the new value
     * @return a copy
     */
    public Surroundings withEnvironment(String... value) {
        return new Surroundings(
                workingDirectory,
                List.of(value),
                environmentFile,
                runtimeDirectory,
                limitNofile,
                memoryMax,
                beforeStartAsRoot);
    }

    /**
     * Sets {@link #environmentFile()}.
     *
     * @param value the new value
     * @return a copy
     */
    public Surroundings withEnvironmentFile(String value) {
        return new Surroundings(
                workingDirectory, environment, value, runtimeDirectory, limitNofile, memoryMax, beforeStartAsRoot);
    }

    /**
     * Sets {@link #runtimeDirectory()}.
     *
     * @param value the new value
     * @return a copy
     */
    public Surroundings withRuntimeDirectory(String value) {
        return new Surroundings(
                workingDirectory, environment, environmentFile, value, limitNofile, memoryMax, beforeStartAsRoot);
    }

    /**
     * Sets {@link #limitNofile()}.
     *
     * @param value the new value
     * @return a copy
     */
    public Surroundings withLimitNofile(String value) {
        return new Surroundings(
                workingDirectory, environment, environmentFile, runtimeDirectory, value, memoryMax, beforeStartAsRoot);
    }

    /**
     * Sets {@link #memoryMax()}.
     *
     * @param value the new value
     * @return a copy
     */
    public Surroundings withMemoryMax(String value) {
        return new Surroundings(
                workingDirectory,
                environment,
                environmentFile,
                runtimeDirectory,
                limitNofile,
                value,
                beforeStartAsRoot);
    }

    /**
     * Sets {@link #beforeStartAsRoot()}.
     *
     * @param value the new value
     * @return a copy
     */
    public Surroundings withBeforeStartAsRoot(String value) {
        return new Surroundings(
                workingDirectory, environment, environmentFile, runtimeDirectory, limitNofile, memoryMax, value);
    }
}
