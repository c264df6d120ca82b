package io.genericark.aws;

import io.genericark.api.KitContext;
import io.genericark.api.KitDescriptor;
import io.genericark.api.KitException;
import io.genericark.api.Preflight.Finding;
import io.genericark.aws.calls.Pause;
import io.genericark.aws.identity.AwsNode;
import io.genericark.aws.identity.NodeSettings;
import io.genericark.aws.identity.ParameterReader;
import java.util.List;

/** A reconciling kit that calls EC2 as this node. */
public abstract class Ec2Kit<S, T extends Change> extends ReconcilingKit<S, T> {

    /** This node's identity and clients. */
    protected final AwsNode node;

    private final KitDescriptor descriptor;

    /** A kit that waits between attempts with {@code pause}. */
    protected Ec2Kit(KitDescriptor descriptor, AwsNode node, Pause pause) {
        super(pause, node.scheduler());
        this.descriptor = descriptor;
        this.node = node;
    }

    @Override
    public final KitDescriptor descriptor() {
        return descriptor;
    }

    @Override
    protected String region(KitContext ctx) throws KitException {
        return node.region(ParameterReader.read(() -> NodeSettings.withoutEni(ctx.parameters())));
    }

    @Override
    protected final List<Finding> surroundings() {
        return node.clockFindings();
    }
}
