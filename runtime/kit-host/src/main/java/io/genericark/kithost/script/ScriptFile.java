package io.genericark.kithost.script;

import io.genericark.api.KitException;
import io.genericark.kithost.calls.HostFunctions;
import io.genericark.kithost.child.ActionProcesses;
import java.time.Duration;
import org.slf4j.Logger;

/**
 * A file of functions, which a {@link FunctionKit} calls. Arguments and results are JSON texts. Thread-safe; blocks while a
 * function runs, and stops it when the calling thread is interrupted.
 */
sealed interface ScriptFile permits JavaScriptFile, GraalPythonFile, SystemPythonFile {

    /**
     * Returns the file's description: {@code {"value": {"kit": {...}, "functions": [...]}}}. Calls no function of the file.
     *
     * @throws KitException why it cannot be loaded, with the line
     */
    String describe() throws KitException;

    /** Prepares the first call, without calling a function of the file. */
    void warmUp() throws KitException;

    /**
     * Calls one of its functions.
     *
     * @return what it returned, as {@code {"value": ...}}
     * @throws KitException thrown by the function, with the line; INDETERMINATE when it was stopped
     */
    String call(String function, Action action) throws KitException;

    /**
     * The action that a call belongs to.
     *
     * @param facts tag, id, node, epoch and parameters as JSON
     * @param host runs the function's calls to the host
     * @param log receives what the function prints
     * @param processes starts processes of the action
     * @param timeout how long the call may take
     */
    record Action(String facts, HostFunctions host, Logger log, ActionProcesses processes, Duration timeout) {}
}
