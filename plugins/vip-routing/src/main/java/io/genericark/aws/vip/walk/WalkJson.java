package io.genericark.aws.vip.walk;

import java.util.List;
import java.util.Locale;
import java.util.Optional;
import tools.jackson.databind.json.JsonMapper;

/** A walk as JSON, on one line: first the name of the format, then the paths in the order of their sources. */
public final class WalkJson {
    /** The format that is written. */
    public static final String FORMAT = "ark.vip-walk/1";

    private static final JsonMapper MAPPER = JsonMapper.builder().build();

    private WalkJson() {}

    private record Document(
            String format,
            String vip,
            String owner,
            boolean good,
            List<String> ports,
            List<OneWay> ways,
            List<OneLoss> regionLosses,
            List<String> skippedEgressVpcs) {}

    private record OneLoss(String region, List<String> clients) {}

    private record OneWay(
            String direction,
            String region,
            String account,
            String vpc,
            String zone,
            List<String> subnets,
            String attachment,
            List<String> clients,
            String verdict,
            String reason,
            List<String> next,
            List<String> conditions,
            Optional<String> wrong,
            List<OneHop> hops) {

        static OneWay of(PacketPath path) {
            Source source = path.source();
            Optional<Source.InVpc> inVpc = source instanceof Source.InVpc it ? Optional.of(it) : Optional.empty();
            return new OneWay(
                    lower(path.direction()),
                    source.place().region(),
                    source.place().account(),
                    inVpc.map(it -> it.vpc().value()).orElse(""),
                    inVpc.map(Source.InVpc::zone).orElse(""),
                    inVpc.map(it -> texts(it.subnets())).orElse(List.of()),
                    switch (source) {
                        case Source.OnPremises outside ->
                            outside.attachment().id().value();
                        case Source.Attached attached -> attached.attachment().value();
                        case Source.InVpc _, Source.Unread _, Source.NotFound _ -> "";
                    },
                    texts(source.blocks()),
                    lower(path.verdict().kind()),
                    path.verdict().reason(),
                    path.verdict().next(),
                    path.verdict().conditions(),
                    path.wrong().map(Object::toString),
                    path.hops().stream().map(OneHop::of).toList());
        }
    }

    private record OneHop(String table, String of, String region, String to, String rule) {
        static OneHop of(Hop hop) {
            return new OneHop(hop.table().value(), hop.of(), hop.region(), hop.to(), hop.rule());
        }
    }

    /** The walk as a JSON document. */
    public static String of(ReachabilityCheck walk) {
        return MAPPER.writeValueAsString(new Document(
                FORMAT,
                walk.vip().toString(),
                walk.owner(),
                walk.isGood(),
                texts(walk.ports()),
                walk.ways().stream().map(OneWay::of).toList(),
                walk.regionLosses().stream()
                        .map(loss -> new OneLoss(loss.region(), texts(loss.clients())))
                        .toList(),
                texts(walk.skippedEgress())));
    }

    private static List<String> texts(List<?> values) {
        return values.stream().map(Object::toString).toList();
    }

    private static String lower(Enum<?> name) {
        return name.name().toLowerCase(Locale.ROOT);
    }
}
