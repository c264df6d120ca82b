package io.genericark.routetable;

import io.genericark.api.KitException;
import io.genericark.api.ParameterSpec;
import io.genericark.api.ParameterType;
import io.genericark.api.Parameters;
import io.genericark.aws.calls.Endpoints;
import io.genericark.aws.calls.Role;
import io.genericark.aws.identity.NodeSettings;
import io.genericark.aws.identity.ParameterReader;
import io.genericark.aws.network.CidrBlock;
import io.genericark.aws.network.Vips;
import java.util.List;
import java.util.Optional;

/**
 * The parameters of one resource, parsed.
 *
 * @param vips single addresses, without duplicates
 * @param missing what to do with a table that has no route for a VIP
 * @param check what to do if the source/dest check is on
 * @param directConnect where to call the API of Direct Connect
 * @param role the role for reading and writing VPC and tables; this node's own credentials if empty
 */
record RouteTableSettings(
        List<CidrBlock> vips,
        TableChoice tables,
        Missing missing,
        Check check,
        Optional<String> vpc,
        Optional<Role> role,
        Endpoints directConnect,
        NodeSettings node) {

    /** What to do with a table that has no route for the VIP. */
    enum Missing {
        LEAVE,
        CREATE
    }

    /** What to do if the source/dest check is on. */
    enum Check {
        SWITCH_OFF,
        KEEP
    }

    static final List<ParameterSpec> SPECS = NodeSettings.specsWith(
            ParameterSpec.required(
                    "vip",
                    ParameterType.LIST,
                    "the VIPs: IPv4 or IPv6 addresses outside the VPC's CIDR blocks, such as 10.99.0.10"),
            ParameterSpec.optional(
                    "tables",
                    ParameterType.LIST,
                    ParameterReader.AUTO,
                    "route tables to update: auto = all with a route for a VIP, or rtb- ids and tag:KEY=VALUE"),
            ParameterSpec.optional(
                    "create-missing",
                    ParameterType.FLAG,
                    "false",
                    "create routes for the VIP in tables that have none"),
            ParameterSpec.optional(
                            "source-dest-check",
                            ParameterType.TEXT,
                            "off",
                            "off = switch off the interface's source/dest check, keep = only warn")
                    .oneOf("off", "keep"),
            ParameterSpec.optional(
                    "vpc",
                    ParameterType.TEXT,
                    ParameterReader.AUTO,
                    "VPC: auto = that of the interface; any other value must match it"),
            ParameterSpec.optional(
                    "role",
                    ParameterType.TEXT,
                    "ARN of a role to assume in the account that owns the tables, if subnets are shared"),
            Role.externalIdParameter(),
            Endpoints.parameter("sts-endpoint", "STS"),
            Endpoints.parameter("direct-connect-endpoint", "Direct Connect"));

    static RouteTableSettings of(Parameters given) throws KitException {
        return ParameterReader.read(() -> new RouteTableSettings(
                Vips.of(given.list("vip")),
                TableChoice.parse(given.list("tables")),
                given.flag("create-missing") ? Missing.CREATE : Missing.LEAVE,
                given.text("source-dest-check").equals("keep") ? Check.KEEP : Check.SWITCH_OFF,
                ParameterReader.unlessAuto(given, "vpc"),
                Role.of(given),
                Endpoints.of(given, "direct-connect-endpoint"),
                NodeSettings.of(given)));
    }
}
