package io.genericark.aws.calls;

import io.genericark.api.KitException;
import io.genericark.api.Preflight.Finding;
import io.genericark.api.Preflight.Severity;
import io.genericark.aws.calls.PolicySimulation.Decision;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.Future;
import software.amazon.awssdk.services.iam.model.ContextEntry;
import software.amazon.awssdk.services.iam.model.ContextKeyTypeEnum;

/**
 * Checks whether EC2 may use the KMS key of a volume for this node, as it must to attach the volume or to start its instance. No dry run shows
 * that. IAM's simulator alone is not enough either: the key that AWS manages needs no permission, and a key's own policy may give it.
 */
public record KeyAccess(PolicySimulation iam) {

    /** What EC2 calls with the caller's permissions. */
    public static final String GRANT = "kms:CreateGrant";

    /**
     * Checks a key; blocks for this time at most.
     *
     * @param key its ARN
     * @param whenRefused the severity if EC2 could not use it
     * @throws KitException TRANSIENT when the action was cancelled
     */
    public Finding of(String key, Severity whenRefused, Duration limit) throws KitException {
        Future<Finding> check = Parallel.all(limit, List.<Callable<Finding>>of(() -> check(key)))
                .getFirst();
        Finding found = check.state() == Future.State.SUCCESS
                ? check.resultNow()
                : unread(Parallel.failure(check, "the check"));
        return new Finding(
                found.severity() == Severity.ERROR ? whenRefused : found.severity(),
                GRANT + " on " + key,
                found.why(),
                found.next());
    }

    private Finding check(String arn) throws KitException {
        KmsApi.Key key = iam.clients().kms(iam.place(), iam.bounds()).describe(arn);
        if (!key.isEnabled()) {
            return new Finding(
                    Severity.ERROR,
                    GRANT,
                    "the state of the key is " + key.state(),
                    "cancel any deletion of the key, then `aws kms enable-key --key-id " + arn + "`");
        }
        if (key.isManagedByAws()) {
            return new Finding(Severity.OK, GRANT, "AWS manages this key, so it needs no permission", "");
        }
        String resource = arn.split(":", 3)[2];
        PolicySimulation.Result grant = iam.simulate(GRANT, resource, byEc2());
        return grant.decision() == Decision.NOT_ALLOWED ? byKeyPolicy(arn, grant.finding()) : grant.finding();
    }

    /** @param missing the finding if the key's policy does not give the right either */
    private Finding byKeyPolicy(String arn, Finding missing) throws KitException {
        String principal = iam.principal();
        if (!account(principal).equals(account(arn))) {
            return missing; // across accounts, both policies must allow it
        }
        try {
            return iam.clients().kms(iam.place(), iam.bounds()).policy(arn).mayAllow(principal)
                    ? undecided("is not simulated")
                    : missing;
        } catch (KitException e) {
            return undecided("was not read: " + e.why());
        }
    }

    private static Finding undecided(String why) {
        return new Finding(
                Severity.UNKNOWN,
                GRANT,
                "the role's own policies do not allow it; the key's policy may, but " + why,
                "also allow " + GRANT + " on this key in the role's policy");
    }

    private static String account(String arn) {
        return arn.split(":", 6)[4];
    }

    private List<ContextEntry> byEc2() {
        String region = iam.place().region();
        return List.of(
                PolicySimulation.entry("kms:GrantIsForAWSResource", ContextKeyTypeEnum.BOOLEAN, "true"),
                PolicySimulation.entry(
                        "kms:ViaService", ContextKeyTypeEnum.STRING, "ec2." + region + ".amazonaws.com"));
    }

    private static Finding unread(KitException e) {
        return new Finding(
                Severity.UNKNOWN,
                GRANT,
                "a customer managed key needs this permission, and the key was not examined: " + e.why(),
                e.next());
    }
}
