package io.genericark.nlbhealth;

import io.genericark.api.KitContext;
import io.genericark.api.KitException;
import io.genericark.api.KitException.Kind;
import io.genericark.api.Preflight.Finding;
import io.genericark.api.Preflight.Severity;
import io.genericark.aws.calls.PreflightFindings;
import io.genericark.nlbhealth.NlbHealthSettings.Group;
import io.genericark.nlbhealth.NlbHealthSettings.Protocol;
import io.genericark.nlbhealth.NlbHealthSettings.Reply;
import io.genericark.nlbhealth.TargetApi.GroupCheck;
import io.genericark.nlbhealth.TargetApi.TargetState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** Checks the port, the certificate, and whether the target group's health check matches this resource. */
final class NlbHealthPreflight {

    private static final String CORRECT = "set the same values in the target group's health check and in this resource";

    private NlbHealthPreflight() {}

    static Finding port(Reply reply) {
        Optional<KitException> obstacle = PortBinding.obstacle(reply);
        if (obstacle.isEmpty()) {
            return new Finding(Severity.OK, reply.toString(), "it is free", "");
        }
        KitException e = obstacle.get();
        // an address that moves with a failover is not on this node yet
        Severity severity = e.kind() == Kind.BROKEN ? Severity.DEPENDENT : Severity.ERROR;
        return new Finding(severity, reply.toString(), e.why(), e.next());
    }

    static Finding certificate(Reply reply) {
        try {
            Tls.of(reply);
            return new Finding(Severity.OK, "certificate and key", "they match and can be read", "");
        } catch (KitException e) {
            return new Finding(Severity.ERROR, "certificate and key", e.why(), e.next());
        }
    }

    /** Checks the target group. Reports warnings at most, because the port works without it. */
    static List<Finding> group(KitContext ctx, TargetWatch watch, Group group, Reply reply) {
        List<Finding> findings = new ArrayList<>();
        String what = "target group " + group;
        try {
            List<TargetState> own = watch.own(ctx, group);
            findings.add(
                    own.isEmpty()
                            ? warning(what, watch.target(group) + " is not registered in it", "register this node")
                            : new Finding(Severity.OK, what, own.getFirst().id() + " is registered in it", ""));
            GroupCheck check = watch.api(ctx, group).check(group);
            List<String> differences = differences(check, own, reply);
            findings.add(
                    differences.isEmpty()
                            ? new Finding(Severity.OK, "health check of " + group, "it matches this resource", "")
                            : warning("health check of " + group, String.join("; ", differences), CORRECT));
        } catch (KitException e) {
            findings.add(PreflightFindings.refused(what, Severity.WARNING, e));
        }
        return findings;
    }

    private static List<String> differences(GroupCheck check, List<TargetState> own, Reply reply) {
        List<String> differences = new ArrayList<>();
        if (!check.protocol().equals(reply.protocol().name())) {
            differences.add("it probes with " + check.protocol() + ", but this resource answers " + reply.protocol());
        }
        int port = check.port()
                .orElse(own.isEmpty() ? reply.port() : own.getFirst().port());
        if (port != reply.port()) {
            differences.add("it probes port " + port + ", but this resource answers on port " + reply.port());
        }
        if (reply.protocol() == Protocol.TCP) {
            return differences;
        }
        check.path()
                .filter(path -> reply.path().isPresent() && !reply.path().get().equals(path))
                .ifPresent(path -> differences.add("it requests " + path + ", but this resource only answers "
                        + reply.path().get()));
        check.codes()
                .filter(codes -> !accepts(codes, reply.status()))
                .ifPresent(codes ->
                        differences.add("it expects " + codes + ", but this resource answers " + reply.status()));
        return differences;
    }

    /** Codes have the form that AWS uses: {@code 200-399} or {@code 200,204}. */
    private static boolean accepts(String codes, int status) {
        return Arrays.stream(codes.split(",", -1)).map(String::strip).anyMatch(range -> {
            String[] ends = range.split("-", 2);
            return Integer.parseInt(ends[0]) <= status && status <= Integer.parseInt(ends[ends.length - 1]);
        });
    }

    private static Finding warning(String what, String why, String next) {
        return new Finding(Severity.WARNING, what, why, next);
    }
}
