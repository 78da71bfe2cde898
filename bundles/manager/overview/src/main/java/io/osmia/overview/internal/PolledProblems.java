package io.osmia.overview.internal;

import io.grpc.Channel;
import io.grpc.ManagedChannel;
import io.grpc.StatusException;
import io.grpc.stub.BlockingClientCall;
import io.osmia.roles.Clock;
import io.osmia.roles.Endpoints;
import io.osmia.roles.Membership;
import io.osmia.roles.Registration;
import io.osmia.store.Store;
import io.osmia.wire.osmia.Concern;
import io.osmia.wire.osmia.ListPluginsRequest;
import io.osmia.wire.osmia.NodePluginsGrpc;
import io.osmia.wire.osmia.Plugin;
import io.osmia.wire.osmia.PluginOrder;
import io.osmia.wire.osmia.PluginReport;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** The problems that no commit announces: certificates near their end, and the plugins that the leader has set aside. */
final class PolledProblems {

    private static final Duration INTERVAL = Duration.ofSeconds(5);

    private final Store store;
    private final Membership membership;
    private final Endpoints endpoints;
    private final Clock clock;

    PolledProblems(Store store, Membership membership, Endpoints endpoints, Clock clock) {
        this.store = store;
        this.membership = membership;
        this.endpoints = endpoints;
        this.clock = clock;
    }

    /** Reports all of them at each interval, on a thread of its own, until the result is closed. */
    Registration start(Consumer<List<Concern>> report) {
        return Thread.ofVirtual().name("overview-poll").start(() -> poll(report))::interrupt;
    }

    private void poll(Consumer<List<Concern>> report) {
        CertificateProblems certificates = new CertificateProblems();
        ManagedChannel api = endpoints.openHere();
        try {
            while (true) {
                List<Concern> found = new ArrayList<>(certificates.find(store.view(), clock.now()));
                Optional<Membership.Member> leader = membership.leader();
                if (leader.isPresent()) {
                    found.addAll(setAside(plugins(api, leader.get().nodeId())));
                }
                report.accept(found);
                Thread.sleep(INTERVAL);
            }
        } catch (InterruptedException stopped) {
            // Nobody watches any more.
        } finally {
            api.shutdownNow();
        }
    }

    private static List<Plugin> plugins(Channel api, String nodeId) throws InterruptedException {
        BlockingClientCall<PluginOrder, PluginReport> call = NodePluginsGrpc.newBlockingV2Stub(api)
                .withDeadlineAfter(INTERVAL)
                .order();
        try {
            call.write(PluginOrder.newBuilder().setNodeId(nodeId).setList(ListPluginsRequest.getDefaultInstance())
                    .build());
            call.halfClose();
            PluginReport report = call.read();
            while (call.read() != null) {
                // reads the status, which ends the call
            }
            return report == null ? List.of() : report.getList().getPluginsList();
        } catch (StatusException leaderChanges) {
            return List.of();
        }
    }

    /** An executor with a message is left out: most machines lack one of the container engines. */
    static List<Concern> setAside(List<Plugin> plugins) {
        return plugins.stream()
                .filter(plugin -> plugin.getState().equals("active") && !plugin.getMessage().isEmpty()
                        && plugin.getExecutor().isEmpty())
                .map(plugin -> ProblemRules.problem(Concern.Severity.WARNING, "plugin", plugin.getName(),
                        "The " + plugin.getKind() + " is set aside: " + plugin.getMessage())
                        .setNextStep("Replace the plugin, or roll it back.")
                        .setCommand("osmia plugin ls --all")
                        .build())
                .toList();
    }
}
