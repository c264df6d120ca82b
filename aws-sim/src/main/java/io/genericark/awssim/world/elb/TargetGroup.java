package io.genericark.awssim.world.elb;

import io.genericark.awssim.model.ResourceId.VpcId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** A target group of Network Load Balancers with its targets, in the order of their registration. */
public record TargetGroup(
        String arn,
        String name,
        String protocol,
        int port,
        VpcId vpc,
        TargetType type,
        HealthCheck check,
        GroupAttributes attributes,
        List<Target> targets) {

    /** What the targets of a group are named by. */
    public enum TargetType {
        INSTANCE,
        IP
    }

    public TargetGroup {
        targets = List.copyOf(targets);
    }

    public boolean isSame(
            String otherProtocol, int otherPort, VpcId otherVpc, TargetType otherType, HealthCheck otherCheck) {
        return protocol.equals(otherProtocol)
                && port == otherPort
                && vpc.equals(otherVpc)
                && type == otherType
                && check.equals(otherCheck);
    }

    public Optional<Target> find(Target.Key key) {
        return targets.stream().filter(target -> target.key().equals(key)).findFirst();
    }

    public TargetGroup with(HealthCheck changed) {
        return new TargetGroup(arn, name, protocol, port, vpc, type, changed, attributes, targets);
    }

    public TargetGroup with(GroupAttributes changed) {
        return new TargetGroup(arn, name, protocol, port, vpc, type, check, changed, targets);
    }

    /** Adds this target, or replaces the one with the same key. */
    public TargetGroup with(Target target) {
        List<Target> changed = new ArrayList<>(targets);
        changed.replaceAll(old -> old.key().equals(target.key()) ? target : old);
        if (find(target.key()).isEmpty()) {
            changed.add(target);
        }
        return withTargets(changed);
    }

    public TargetGroup withEach(UnaryOperator<Target> change) {
        return withTargets(targets.stream().map(change).toList());
    }

    TargetGroup withTargets(List<Target> changed) {
        return new TargetGroup(arn, name, protocol, port, vpc, type, check, attributes, changed);
    }
}
