package io.genericark.codec;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.genericark.core.ClusterEvent;
import io.genericark.core.Message;
import io.genericark.core.MessageId;
import io.genericark.core.NodeId;
import io.genericark.core.Severity;
import io.genericark.core.Tag;
import io.genericark.core.Timing;
import io.genericark.core.command.Command;
import io.genericark.core.command.CommandResult;
import io.genericark.core.command.Rejection;
import io.genericark.core.command.Submission;
import io.genericark.core.machine.ClusterMachine;
import io.genericark.core.resource.Policy;
import io.genericark.core.resource.Resource;
import io.genericark.core.state.ClusterState;
import io.genericark.core.state.NodeRole;
import io.genericark.core.state.StoreTiming;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

class CodecTest {
    static Stream<Class<?>> commands() {
        return Samples.leaves(Command.class).stream();
    }

    @ParameterizedTest
    @MethodSource("commands")
    void everyCommandComesBackAsItWas(Class<?> type) {
        for (var command : new Object[] {Samples.full(type), Samples.sparse(type)}) {
            var submission = new Submission((Command) command, "admin", 1_700_000_000_000L);
            assertThat(Codec.decodeSubmission(Codec.encode(submission))).isEqualTo(submission);
        }
    }

    @Test
    void aStateComesBackAsItWasAndInTheSameBytes() {
        var state = (ClusterState) Samples.full(ClusterState.class);
        var bytes = Codec.encodeState(state);
        assertThat(Codec.decodeState(bytes)).isEqualTo(state);
        assertThat(Codec.encodeState(Codec.decodeState(bytes))).isEqualTo(bytes);
        assertThat(Codec.decodeState(Codec.encodeState(ClusterState.EMPTY))).isEqualTo(ClusterState.EMPTY);
    }

    @Test
    void aStateWithoutAStoreIsWrittenAsBeforeThereWereStores() {
        var state = apply(ClusterState.EMPTY, new Command.Form("test", Timing.DEFAULT, new TreeMap<>()))
                .state();
        assertThat(text(Codec.encodeState(state))).endsWith("}]}}").doesNotContain("store");
        assertThat(Codec.mapper().readValue(Codec.mapper().writeValueAsBytes(state), ClusterState.class))
                .isEqualTo(state);
        var withStore =
                apply(state, new Command.AddStore("s1", StoreTiming.DEFAULT)).state();
        assertThat(text(Codec.encodeState(withStore)))
                .endsWith(",\"store\":{\"id\":\"s1\",\"timing\":{\"beatMillis\":2000,\"leaseMillis\":10000},"
                        + "\"holder\":null,\"number\":0}}}");
        assertThat(Codec.decodeState(Codec.encodeState(withStore))).isEqualTo(withStore);
    }

    @Test
    void aPlacementWithoutOwnerComesBackAsItWas() {
        var formed = apply(ClusterState.EMPTY, new Command.Form("test", Timing.DEFAULT, new TreeMap<>()));
        var web = Resource.of(new Tag("web"), "web", "web", new TreeMap<>());
        var created = apply(formed.state(), new Command.CreateResource(web));
        var state = apply(created.state(), new Command.ClearFailures(web.tag())).state();
        assertThat(state.placements()).containsKey(web.tag());
        assertThat(Codec.decodeState(Codec.encodeState(state))).isEqualTo(state);
    }

    @Test
    void anOutcomeSaysWhatWasDecidedOrWhyNothingWas() {
        var formed = apply(ClusterState.EMPTY, new Command.Form("test", Timing.DEFAULT, new TreeMap<>()));
        assertThat(Codec.decodeOutcome(Codec.encodeOutcome(formed)))
                .isEqualTo(new SubmitResult.Accepted(1, formed.events()));
        var refused = apply(formed.state(), new Command.Remove(new Tag("web")));
        assertThat(Codec.decodeOutcome(Codec.encodeOutcome(refused)))
                .isInstanceOfSatisfying(SubmitResult.Refused.class, r -> {
                    assertThat(r.index()).isEqualTo(2);
                    assertThat(r.refusal().kind()).isEqualTo(Rejection.Kind.NOT_FOUND);
                });
    }

    @Test
    void aMessageIsStoredWithItsValues() {
        var joined = new ClusterEvent(7, 9, Severity.INFO, "a", Message.of(MessageId.NODE_JOINED, "a"), "");
        assertThat(Codec.mapper().writeValueAsString(joined))
                .contains("\"text\":{\"template\":\"{} joined\",\"values\":[\"a\"]}");
    }

    @Test
    void idsAreStringsAlsoAsKeys() {
        var members = new TreeMap<NodeId, NodeRole>();
        members.put(new NodeId("a"), NodeRole.VOTER);
        var form = new Command.Form("test", Timing.DEFAULT, members);
        assertThat(text(Codec.encode(new Submission(form, "a", 0))))
                .isEqualTo("{\"command\":{\"type\":\"Form\",\"cluster\":\"test\",\"timing\":{\"heartbeatMillis\":250,"
                        + "\"leaseMillis\":1500,\"fenceMillis\":500,\"driftPpm\":10000},\"members\":{\"a\":\"VOTER\"},\"epoch\":0},"
                        + "\"by\":\"a\",\"atMillis\":0}");
    }

    @Test
    void aFormationOfAnEarlierVersionIsTheFirstOne() {
        var form = new Command.Form("test", Timing.DEFAULT, new TreeMap<>());
        var stored = text(Codec.encode(new Submission(form, "a", 0))).replace(",\"epoch\":0", "");
        assertThat(Codec.decodeSubmission(stored.getBytes(UTF_8)).command()).isEqualTo(form);
    }

    @Test
    void anUnknownCommandIsRefusedByItsName() {
        refused("{'command':{'type':'Teleport','tag':'web'},'by':'a','atMillis':0}", "Teleport", "another version");
    }

    @Test
    void whatIsUnknownMissingOrNullIsRefusedByItsName() {
        refused("{'command':{'type':'Remove','tag':'web','force':true},'by':'a','atMillis':0}", "force");
        refused("{'command':{'type':'Remove'},'by':'a','atMillis':0}", "tag");
        refused("{'command':{'type':'Remove','tag':null},'by':'a','atMillis':0}", "tag");
        refused("{'command':{'type':'Remove','tag':' '},'by':'a','atMillis':0}", "must not be blank");
        refused("{'command':{'type':'Remove','tag':7},'by':'a','atMillis':0}", "");
        refused("{'command':{'type':'Remove','tag':'web'},'by':'a','atMillis':0} x", "");
        refused("", "");
    }

    @Test
    void aSnapshotOfANewerFormatIsNamedAsSuch() {
        assertThatThrownBy(() -> Codec.decodeState("{\"format\":\"ark.state/12\",\"zones\":[]}".getBytes(UTF_8)))
                .isInstanceOf(UnreadableException.class)
                .hasMessageContaining("ark.state/12")
                .hasMessageContaining("ark.state/11");
    }

    private static final String POLICY_OF_FORMAT_3 = "{'checkIntervalMillis':10000,'failuresToAct':1,"
            + "'restoreTimeoutMillis':60000,'removeTimeoutMillis':30000,'checkTimeoutMillis':15000,"
            + "'recoverTimeoutMillis':60000,'localRecovery':'ON','switchback':'INTELLIGENT','kitMismatch':'AVOID'}";

    private static final String RESOURCE_OF_FORMAT_3 =
            "{'tag':'web','kit':'web','id':'web','parameters':{},'nodeParameters':{},'priorities':{'a':1},'policy':"
                    + POLICY_OF_FORMAT_3 + ",'goal':'OUT_OF_SERVICE','monitoring':'ON'}";

    @Test
    void aSnapshotOfTheReleasedFormatIsCompleted() {
        var json =
                "{'format':'ark.state/3','state':{'cluster':'test','timing':{'heartbeatMillis':250,'leaseMillis':1500,"
                        + "'fenceMillis':500,'driftPpm':10000},'index':7,'epoch':3,'votersVersion':1,'votersConfirmed':[],"
                        + "'nodes':{},'resources':{'web':" + RESOURCE_OF_FORMAT_3 + "},'dependencies':[],"
                        + "'placements':{'web':{'phase':'OUT','owner':null,'incarnation':0,'epoch':3,'next':null,"
                        + "'cause':'no port','sinceMillis':9,'failedOn':{'a':'no port'},'retries':1}},'states':{},"
                        + "'kits':{'onNodes':{},'served':{},'pushed':{},'pushes':0},'preflights':{'problems':{}},"
                        + "'events':[{'index':7,'atMillis':9,'severity':'INFO','subject':'web',"
                        + "'text':'web created with kit web'}]}}";
        var state = Codec.decodeState(bytes(json));
        assertThat(state.resources().values())
                .singleElement()
                .satisfies(r -> assertThat(r.policy()).isEqualTo(Policy.DEFAULT));
        assertThat(state.placements().values())
                .singleElement()
                .satisfies(p -> assertThat(p.release().awaited()).isEmpty());
        assertThat(state.events())
                .containsExactly(
                        new ClusterEvent(7, 9, Severity.INFO, "web", Message.of("web created with kit web"), ""));
        assertThat(Codec.decodeState(Codec.encodeState(state))).isEqualTo(state);
    }

    @Test
    void onlyAClusterThatWasReconfiguredIsStoredWithThat() {
        var formed = apply(ClusterState.EMPTY, new Command.Form("test", Timing.DEFAULT, new TreeMap<>()))
                .state();
        assertThat(text(Codec.encodeState(formed))).doesNotContain("reconfiguration");
        assertThat(Codec.decodeState(Codec.encodeState(formed))).isEqualTo(formed);
        var members = new TreeMap<>(java.util.Map.of(new NodeId("a"), NodeRole.VOTER));
        var state = apply(ClusterState.EMPTY, new Command.Form("test", Timing.DEFAULT, members))
                .state();
        state = apply(state, new Command.Join(new NodeId("a"), 1)).state();
        state = apply(state, new Command.ConfirmVoters(new NodeId("a"), 1, 1)).state();
        state = apply(state, new Command.SetTiming(Timing.WAN)).state();
        assertThat(text(Codec.encodeState(state))).contains("\"reconfiguration\":{\"timing\":{\"stage\":\"PROPOSED\"");
        assertThat(Codec.decodeState(Codec.encodeState(state))).isEqualTo(state);
    }

    @Test
    void onlyAClusterWithPlacementPoliciesIsStoredWithThem() {
        var members = new TreeMap<>(java.util.Map.of(new NodeId("a"), NodeRole.VOTER));
        var state = apply(ClusterState.EMPTY, new Command.Form("test", Timing.DEFAULT, members))
                .state();
        assertThat(text(Codec.encodeState(state))).doesNotContain("policies");
        assertThat(Codec.decodeState(Codec.encodeState(state))).isEqualTo(state);
        state = apply(state, new Command.SetSite(new NodeId("a"), "tokyo")).state();
        assertThat(text(Codec.encodeState(state))).contains("\"policies\":{\"rules\":{\"sites\":{\"a\":\"tokyo\"}");
        assertThat(Codec.decodeState(Codec.encodeState(state))).isEqualTo(state);
        state = apply(state, new Command.SetSite(new NodeId("a"), "")).state();
        assertThat(text(Codec.encodeState(state))).doesNotContain("policies");
    }

    @Test
    void commandsOfTheReleasedFormatAreCompleted() {
        assertThat(command("{'type':'Join','node':'a','incarnation':1}"))
                .isEqualTo(new Command.Join(new NodeId("a"), 1));
        assertThat(command("{'type':'SetPolicy','tag':'web','policy':" + POLICY_OF_FORMAT_3 + "}"))
                .isEqualTo(new Command.SetPolicy(new Tag("web"), Policy.DEFAULT));
        assertThat(command("{'type':'CreateResource','resource':" + RESOURCE_OF_FORMAT_3 + "}"))
                .isInstanceOfSatisfying(
                        Command.CreateResource.class,
                        c -> assertThat(c.resource().policy()).isEqualTo(Policy.DEFAULT));
    }

    private static Command command(String json) {
        return Codec.decodeSubmission(bytes("{'command':" + json + ",'by':'a','atMillis':0}"))
                .command();
    }

    private static byte[] bytes(String json) {
        return json.replace('\'', '"').getBytes(UTF_8);
    }

    private static void refused(String json, String... parts) {
        assertThatThrownBy(() -> Codec.decodeSubmission(bytes(json)))
                .isInstanceOf(UnreadableException.class)
                .hasMessageContainingAll(parts);
    }

    private static CommandResult apply(ClusterState state, Command command) {
        return ClusterMachine.apply(state, state.index() + 1, new Submission(command, "test", 0));
    }

    private static String text(byte[] json) {
        return new String(json, UTF_8);
    }
}
