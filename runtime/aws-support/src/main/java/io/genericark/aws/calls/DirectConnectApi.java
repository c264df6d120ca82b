package io.genericark.aws.calls;

import io.genericark.api.KitException;
import io.genericark.aws.network.CidrBlock;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import software.amazon.awssdk.protocols.jsoncore.JsonNode;

/** The call to Direct Connect. It blocks as long as its {@link CallBounds} allow. */
public final class DirectConnectApi {
    private final JsonApi api;

    /** The association of a Direct Connect gateway with a transit gateway. */
    public record Association(String id, String gateway, List<CidrBlock> allowedPrefixes) {}

    private record Page(List<Association> associations, Optional<String> nextToken) {}

    DirectConnectApi(JsonApi api) {
        this.api = api;
    }

    /** The associations of a transit gateway, without those that have ended. */
    public List<Association> associations(String transitGateway) throws KitException {
        List<Association> all = new ArrayList<>();
        Map<String, String> arguments = new HashMap<>(Map.of("associatedGatewayId", transitGateway));
        while (true) {
            Page page = api.read(
                    "DescribeDirectConnectGatewayAssociations",
                    arguments,
                    "the allowed prefixes of " + transitGateway + " were not read",
                    DirectConnectApi::page);
            all.addAll(page.associations());
            if (page.nextToken().isEmpty()) {
                return all;
            }
            arguments.put("nextToken", page.nextToken().get());
        }
    }

    private static Page page(JsonNode answer) throws IOException {
        List<Association> found = new ArrayList<>();
        for (JsonNode association : JsonApi.list(answer, "directConnectGatewayAssociations")) {
            if (!JsonApi.text(association, "associationState").equals(Optional.of("disassociated"))) {
                found.add(association(association));
            }
        }
        return new Page(found, JsonApi.text(answer, "nextToken").filter(token -> !token.isEmpty()));
    }

    private static Association association(JsonNode association) throws IOException {
        List<CidrBlock> prefixes = new ArrayList<>();
        for (JsonNode prefix : JsonApi.list(association, "allowedPrefixesToDirectConnectGateway")) {
            prefixes.add(CidrBlock.parse(required(prefix, "cidr")));
        }
        return new Association(
                required(association, "associationId"), required(association, "directConnectGatewayId"), prefixes);
    }

    private static String required(JsonNode object, String name) throws IOException {
        return JsonApi.text(object, name).orElseThrow(() -> new IOException("the answer has no " + name));
    }
}
