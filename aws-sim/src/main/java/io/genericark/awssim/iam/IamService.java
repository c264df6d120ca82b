package io.genericark.awssim.iam;

import io.genericark.awssim.faults.Faults;
import io.genericark.awssim.http.Answer;
import io.genericark.awssim.http.ApiCall;
import io.genericark.awssim.http.AwsService;
import io.genericark.awssim.http.CommonXml;
import io.genericark.awssim.http.Xml;
import io.genericark.awssim.model.AwsError;
import io.genericark.awssim.world.AwsWorld;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.json.JsonMapper;

/**
 * IAM with SimulatePrincipalPolicy. There are no policies: an action is denied if a {@code denied} fault applies to the caller, or by the
 * organization's regions or a key's access, and allowed otherwise. The principal must exist: a role of an instance, a role that was added, or any user, since every key is one.
 */
public final class IamService implements AwsService {
    private static final String NAMESPACE = "https://iam.amazonaws.com/doc/2010-05-08/";

    private static final Pattern PRINCIPAL = Pattern.compile("arn:aws:iam::([0-9]{12}):(user|role)/(?:.*/)?([^/]+)");
    private static final Pattern ACTION = Pattern.compile("[a-z0-9-]+:[A-Za-z0-9]+");

    private final AwsWorld world;
    private final Faults faults;

    public IamService(AwsWorld world, Faults faults) {
        this.world = world;
        this.faults = faults;
    }

    @Override
    public Answer perform(ApiCall call) {
        if (call.action().equals("PutRolePolicy")) {
            return putRolePolicy(call);
        }
        if (!call.action().equals("SimulatePrincipalPolicy")) {
            throw AwsError.badRequest("InvalidAction", "Could not find operation " + call.action());
        }
        requirePrincipal(call.parameters().get("PolicySourceArn"));
        call.parameters().list("ActionNames.member").forEach(IamService::requireAction);
        return CommonXml.result(call, NAMESPACE, xml -> {
            xml.text("IsTruncated", false);
            xml.element(
                    "EvaluationResults",
                    () -> call.parameters()
                            .list("ActionNames.member")
                            .forEach(action -> xml.element("member", () -> result(xml, call, action))));
        });
    }

    /** Checks the role and the form of the policy, which has no effect. */
    private Answer putRolePolicy(ApiCall call) {
        requirePrincipal("arn:aws:iam::" + AwsWorld.ACCOUNT + ":role/"
                + call.parameters().get("RoleName"));
        if (!isPolicy(call.parameters().get("PolicyDocument"))) {
            throw AwsError.badRequest("MalformedPolicyDocument", "Syntax errors in policy.");
        }
        return CommonXml.result(call, NAMESPACE, _ -> {});
    }

    private static boolean isPolicy(String document) {
        try {
            return JsonMapper.shared().readTree(document).has("Statement");
        } catch (JacksonException e) {
            return false;
        }
    }

    private void requirePrincipal(String arn) {
        Matcher matcher = PRINCIPAL.matcher(arn);
        if (!matcher.matches()) {
            throw AwsError.badRequest(
                    "InvalidInput", "Invalid Entity Arn: " + arn + " does not clearly define entity.");
        }
        String name = String.valueOf(matcher.group(3));
        boolean exists = "user".equals(matcher.group(2))
                || world.accounts().hasRole(arn)
                || (AwsWorld.ACCOUNT.equals(matcher.group(1)) && isRoleOfAnInstance(name));
        if (!exists) {
            throw new AwsError("NoSuchEntity", 404, "The role with name " + name + " cannot be found.");
        }
    }

    private boolean isRoleOfAnInstance(String name) {
        return world.regionNames().stream()
                .flatMap(region -> world.read(region, r -> r.instances().all()).stream())
                .anyMatch(instance -> instance.roleName().equals(name));
    }

    private static void requireAction(String action) {
        if (!ACTION.matcher(action).matches()) {
            throw AwsError.badRequest(
                    "InvalidInput", "Invalid input: '" + action + "' is not an action of the form service:Action");
        }
    }

    private void result(Xml xml, ApiCall call, String action) {
        String name = action.substring(action.indexOf(':') + 1);
        Optional<String> resource =
                call.parameters().list("ResourceArns.member").stream().findFirst();
        Optional<Boolean> byOrganization = world.accounts().allowedRegions().map(regions -> isIn(regions, call));
        boolean allowed = !faults.isDenied(name, call.scope().accessKeyId())
                && byOrganization.orElse(true)
                && resource.flatMap(world::kmsKey).stream().allMatch(key -> key.iamAllows(name));
        xml.text("EvalActionName", action).text("EvalDecision", allowed ? "allowed" : "implicitDeny");
        resource.ifPresent(arn -> xml.text("EvalResourceName", arn));
        byOrganization.ifPresent(
                it -> xml.element("OrganizationsDecisionDetail", () -> xml.text("AllowedByOrganizations", it)));
    }

    private static boolean isIn(Set<String> regions, ApiCall call) {
        return call.parameters().structures("ContextEntries.member").stream()
                .filter(entry -> entry.get("ContextKeyName").equals("aws:RequestedRegion"))
                .flatMap(entry -> entry.list("ContextKeyValues.member").stream())
                .anyMatch(regions::contains);
    }

    @Override
    public Answer error(AwsError error, String requestId) {
        return CommonXml.error(error, NAMESPACE, requestId);
    }

    @Override
    public AwsError inOwnWords(AwsError error) {
        return AwsService.inCommonWords(error);
    }
}
