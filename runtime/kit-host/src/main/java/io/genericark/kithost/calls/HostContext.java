package io.genericark.kithost.calls;

import io.genericark.api.ActionTimeouts;
import io.genericark.kitclient.protocol.MarkedContext;
import io.genericark.kitclient.protocol.PeerNode;
import io.genericark.kitclient.secrets.Masking;
import io.genericark.process.Signals;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The context of an action in a kit-host. Scripts get more from it than the contract of all kits offers. */
public interface HostContext extends MarkedContext {

    /** The other nodes of the cluster, in the configuration's order. */
    List<PeerNode> peers();

    /** The whole time of this action. */
    Duration timeout();

    /** The timeouts of the resource's policy; empty outside of a cluster. */
    Optional<ActionTimeouts> policyTimeouts();

    /** Whether this is a dry run, which must not change anything. */
    boolean dryRun();

    /** Notes that the action asks AWS or another machine. If it then times out, that says nothing about the service. */
    void asksElsewhere();

    /** Notes that a check fails because the service is not there at all, unlike one that runs and is sick. */
    void foundNoService();

    /** Notes that the kit has sent a signal, so that ark sends no second one. */
    void signalled(long pid, Signals.Signal signal);

    /** Notes that a restore, recover or remove has returned a failure instead of throwing it. The kit's check then decides. */
    void reportFailure(String reason);

    /** The directory for the scripts that release steps run. */
    Path releaseScripts();

    /** Masks the secrets that this action has used; more can be added. */
    Masking masking();

    /** The directory of secrets; need not exist. */
    Path secrets();

    /** The directory for the state that resources keep on this node; need not exist. */
    Path state();
}
