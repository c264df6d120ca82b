package io.genericark.aws.vip.snapshot;

import com.fasterxml.jackson.annotation.JsonAutoDetect.Visibility;
import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonSetter;
import com.fasterxml.jackson.annotation.Nulls;
import com.fasterxml.jackson.annotation.PropertyAccessor;
import io.genericark.aws.network.CidrBlock;
import io.genericark.aws.vip.plan.Scope;
import io.genericark.aws.vip.topology.AccessRules;
import io.genericark.aws.vip.topology.Topology;
import io.genericark.aws.vip.walk.Clients;
import java.util.List;
import java.util.Optional;
import tools.jackson.core.JacksonException;
import tools.jackson.core.util.DefaultIndenter;
import tools.jackson.core.util.DefaultPrettyPrinter;
import tools.jackson.core.util.Separators;
import tools.jackson.databind.DeserializationFeature;
import tools.jackson.databind.MapperFeature;
import tools.jackson.databind.json.JsonMapper;

/**
 * The topology observed for some VIPs, in a form that can be stored. Equal snapshots give equal texts, regardless of the order of
 * observation.
 *
 * <p>Reading is strict: unknown, missing or null fields are rejected, because a plan for part of a topology would be wrong.
 *
 * @param scope the tables that the resource writes
 * @param clients as the parameters of the resource describe them
 */
public record Snapshot(List<CidrBlock> vips, Scope scope, Clients clients, Topology topology, AccessRules access) {
    /** The format that is written. The number changes whenever an older version could not read it. */
    public static final String FORMAT = "ark.vip-topology/3";

    /**
     * Lacks the addresses of interfaces, those of firewall endpoints, and the owners and appliance mode of attachments. They are optional
     * in the next format, and read as unknown. Only {@code cross-region-tgw} wrote it.
     */
    private static final String SECOND_FORMAT = "ark.vip-topology/2";

    /** The name of the first format, which has the VIPs and the topology only. */
    private static final String FIRST_FORMAT = "ark.vip-topology/1";

    private static final DefaultPrettyPrinter LINES = new DefaultPrettyPrinter(
                    Separators.createDefaultInstance().withObjectNameValueSpacing(Separators.Spacing.AFTER))
            .withObjectIndenter(new DefaultIndenter("  ", "\n"))
            .withArrayIndenter(new DefaultIndenter("  ", "\n"));

    private static final JsonMapper MAPPER = JsonMapper.builder()
            .addModule(new TopologyModule())
            .changeDefaultVisibility(v -> v.withVisibility(PropertyAccessor.IS_GETTER, Visibility.NONE))
            .disable(MapperFeature.SORT_PROPERTIES_ALPHABETICALLY, MapperFeature.ALLOW_COERCION_OF_SCALARS)
            .enable(
                    DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES,
                    DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES,
                    DeserializationFeature.FAIL_ON_READING_DUP_TREE_KEY,
                    DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .changeDefaultNullHandling(v -> JsonSetter.Value.construct(Nulls.FAIL, Nulls.FAIL))
            .changeDefaultPropertyInclusion(v -> v.withValueInclusion(JsonInclude.Include.NON_ABSENT))
            .withConfigOverride(
                    Optional.class, o -> o.setNullHandling(JsonSetter.Value.construct(Nulls.SET, Nulls.SET)))
            .build();

    public Snapshot {
        vips = List.copyOf(vips);
    }

    /** Creates the snapshot of a resource with default parameters, without access rules. */
    public Snapshot(List<CidrBlock> vips, Topology topology) {
        this(vips, Scope.all(Scope.Missing.LEAVE), Clients.UNSPECIFIED, topology, AccessRules.NONE);
    }

    @JsonIgnoreProperties(ignoreUnknown = true)
    private record Header(String format) {}

    private record Document(
            String format, List<CidrBlock> vips, Scope scope, Clients clients, Topology topology, AccessRules access) {
        Snapshot snapshot() {
            return new Snapshot(vips, scope, clients, topology, access);
        }
    }

    private record FirstDocument(String format, List<CidrBlock> vips, Topology topology) {
        Snapshot snapshot() {
            return new Snapshot(vips, topology);
        }
    }

    /** The text, with a final line break. */
    public String write() {
        return MAPPER.writer()
                        .with(LINES)
                        .writeValueAsString(new Document(FORMAT, vips, scope, clients, topology, access))
                + "\n";
    }

    /**
     * Reads what {@link #write} wrote, in this version or an earlier one.
     *
     * @throws UnreadableSnapshotException if it is anything else; the format is checked first, so that a newer snapshot is reported as such
     */
    public static Snapshot read(String json) {
        String format = parse(json, Header.class).format();
        Snapshot snapshot = switch (format) {
            case FORMAT, SECOND_FORMAT -> parse(json, Document.class).snapshot();
            case FIRST_FORMAT -> parse(json, FirstDocument.class).snapshot();
            default ->
                throw new UnreadableSnapshotException(
                        "cannot read a snapshot of format " + format + ": this version reads up to " + FORMAT
                                + "; use the version of ark that wrote it, or take a new snapshot");
        };
        Consistency.check(snapshot);
        return snapshot;
    }

    private static <T> T parse(String json, Class<T> type) {
        try {
            return MAPPER.readValue(json, type);
        } catch (JacksonException e) {
            throw new UnreadableSnapshotException(
                    "cannot read the snapshot: " + ParseErrors.describe(e)
                            + "; take a new snapshot, or correct the file",
                    e);
        }
    }
}
