package io.genericark.node.admin;

import io.genericark.admin.AdminReply;
import io.genericark.admin.AdminRequest;
import io.genericark.admin.AdminServer;
import io.genericark.history.HistoryRecorder;
import io.genericark.node.checks.ChecksWiring;
import io.genericark.node.common.DrillRecord;
import io.genericark.node.common.NodeContext;
import io.genericark.node.common.WarmUp;
import io.genericark.node.files.DiffWiring;
import io.genericark.node.kits.KitsWiring;
import io.genericark.node.membership.MembershipWiring;
import io.genericark.node.monitoring.MonitoringWiring;
import io.genericark.node.secrets.NodeSecrets;
import io.genericark.timing.DelayHistory;
import java.io.IOException;
import java.util.function.Function;

/** Opens the admin socket, and answers what other nodes ask on behalf of their operators. */
public record AdminWiring(
        NodeContext node,
        MembershipWiring membership,
        KitsWiring kits,
        ChecksWiring checks,
        DiffWiring.Parts files,
        NodeSecrets secrets,
        MonitoringWiring monitoring) {
    /** Asks other nodes, for the parts of this node that are opened before the admin socket. */
    public static Function<AdminRequest.ToNode, AdminReply> otherNodes(NodeContext node) {
        return request -> PeerRequests.askOther(node.state(), node.log()::ask, request);
    }

    public void open(HistoryRecorder history, DelayHistory delays) throws IOException {
        var settings = node.settings();
        var logs = new NodeLogs(settings, node.replicatedState(), delays);
        var inspections = new NodeInspections(
                node.self(),
                node.replicatedState(),
                monitoring.executor().kitHosts(),
                checks.preflights(),
                checks.probes());
        var operations = new NodeHistory(node.self(), history);
        var answers = new OwnAnswers(
                logs,
                operations,
                new DrillRecord(settings.runDir()),
                monitoring.protection(),
                checks,
                monitoring::report,
                node.events()::post,
                kits.pushed(),
                kits.plugins(),
                inspections,
                files,
                secrets,
                new BackgroundChecks(node.self(), Thread::startVirtualThread),
                new BackgroundChecks(node.self(), Thread::startVirtualThread));
        var peers = new PeerRequests(node.self(), node::state, node.log()::ask, answers::answer);
        node.log().answerWith(peers::answer);
        kits.plugins().askPeersWith(peers::ask);
        var server = node.open(AdminServer.start(
                settings.adminAccess(), new NodeAdmin(this, operations, peers, logs.ofThisNode(), inspections)));
        WarmUp.schedule(node, monitoring.executor()::isGuarded, server::warmUp);
    }
}
