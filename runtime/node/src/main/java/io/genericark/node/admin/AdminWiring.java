package io.genericark.node.admin;

import io.genericark.admin.AdminServer;
import io.genericark.history.HistoryRecorder;
import io.genericark.node.checks.ChecksWiring;
import io.genericark.node.common.NodeContext;
import io.genericark.node.kits.KitsWiring;
import io.genericark.node.membership.MembershipWiring;
import io.genericark.node.monitoring.MonitoringWiring;
import io.genericark.timing.DelayHistory;
import java.io.IOException;

/** Opens the admin socket, and answers what other nodes ask on behalf of their operators. */
public record AdminWiring(
        NodeContext node,
        MembershipWiring membership,
        KitsWiring kits,
        ChecksWiring checks,
        MonitoringWiring monitoring) {

    public void open(HistoryRecorder history, DelayHistory delays) throws IOException {
        var settings = node.settings();
        var logs = new NodeLogs(settings, node.replicatedState(), delays);
        var inspections = new NodeInspections(
                node.self(),
                node.replicatedState(),
                monitoring.executor().kitHosts(),
                checks.readiness(),
                checks.probes());
        var answers = new OwnAnswers(
                logs,
                checks.readiness(),
                monitoring::report,
                node.events()::post,
                kits.pushed(),
                kits.plugins(),
                inspections,
                new BackgroundChecks(node.self(), Thread::startVirtualThread),
                new BackgroundChecks(node.self(), Thread::startVirtualThread));
        var peers = new PeerRequests(node.self(), node::state, node.log()::ask, answers::answer);
        node.log().answerWith(peers::answer);
        kits.plugins().askPeersWith(peers::ask);
        node.open(AdminServer.start(
                settings.adminAccess(),
                new NodeAdmin(this, new NodeHistory(node.self(), history), peers, logs.ofThisNode(), inspections)));
    }
}
