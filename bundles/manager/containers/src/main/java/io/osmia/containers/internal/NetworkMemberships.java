package io.osmia.containers.internal;

import com.google.protobuf.BoolValue;
import io.grpc.Status;
import io.osmia.control.Refusal;
import io.osmia.control.calls.AttachmentCalls;
import io.osmia.control.calls.StoreAccess;
import io.osmia.model.ContainerTasks;
import io.osmia.model.PredefinedNetworks;
import io.osmia.model.Subnet;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.osmia.ChangeNetworkRequest;
import io.osmia.wire.osmia.ChangeNetworkResponse;
import io.osmia.wire.osmia.ContainerRecord;
import io.osmia.wire.osmia.EngineOutcome;
import io.osmia.wire.swarmkit.Network;
import io.osmia.wire.swarmkit.NetworkAttachmentConfig;
import io.osmia.wire.swarmkit.Task;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** The networks of containers. The allocator gives an address for each network in the spec, and the node follows the task. */
record NetworkMemberships(StoreAccess access, ContainerTracker tracker) {

    private static final Pattern ALIAS = Pattern.compile("[\\w*][\\w.-]{0,252}");
    private static final int MOST_ALIASES = 100;
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    /** The checked configurations, with the ids of their networks. */
    static List<NetworkAttachmentConfig> resolved(View view, List<NetworkAttachmentConfig> configs) {
        List<NetworkAttachmentConfig> resolved = configs.stream().map(config -> resolved(view, config)).toList();
        if (resolved.stream().map(NetworkAttachmentConfig::getTarget).distinct().count() < resolved.size()) {
            throw Refusal.invalid("a container can be in each network only once").exception();
        }
        return resolved;
    }

    private static NetworkAttachmentConfig resolved(View view, NetworkAttachmentConfig config) {
        Network network = AttachmentCalls.attachable(view, config.getTarget());
        config.getAddressesList().forEach(address -> Refusal.raise(
                Refusal.when(Subnet.address(address).isEmpty(), "'" + address + "' is not an IPv4 address")));
        config.getAliasesList().forEach(alias -> Refusal.raise(Refusal.when(!ALIAS.matcher(alias).matches(),
                "'" + alias + "' cannot be a name in a network; use letters, digits and _.-")));
        Refusal.raise(Refusal.when(config.getAliasesCount() > MOST_ALIASES || config.getAddressesCount() > 1,
                "a container can have one address and " + MOST_ALIASES + " aliases in a network"));
        return config.toBuilder().setTarget(network.getId()).clearDriverAttachmentOpts().build();
    }

    ChangeNetworkResponse connect(ChangeNetworkRequest request) {
        String id = request.getTaskId();
        if (request.getNetwork().getTarget().equals(PredefinedNetworks.BRIDGE)) {
            return changeBridge(id, true);
        }
        return tracker.following(id, wait -> {
            String network = access.store().update(access.term(), tx -> {
                Task task = ContainerWrites.existing(tx, id);
                NetworkAttachmentConfig config = resolved(tx, request.getNetwork());
                if (isIn(task, config.getTarget())) {
                    throw Refusal.denied("endpoint with name " + ContainerTasks.name(task)
                            + " already exists in network " + request.getNetwork().getTarget()).exception();
                }
                Refusal.raise(AttachmentCalls.lack(tx, task.getNodeId()));
                Task.Builder connected = task.toBuilder();
                connected.getSpecBuilder().addNetworks(config);
                connected.getStatusBuilder().clearErr();
                tx.update(Table.TASKS, connected.build());
                return config.getTarget();
            });
            Optional<String> failure = await(id, network, true, wait);
            if (failure.isPresent()) {
                remove(id, network);
                throw Refusal.precondition("the container was not connected: " + failure.get()).exception();
            }
            return ChangeNetworkResponse.getDefaultInstance();
        });
    }

    ChangeNetworkResponse disconnect(ChangeNetworkRequest request) {
        String id = request.getTaskId();
        String target = request.getNetwork().getTarget();
        if (target.equals(PredefinedNetworks.BRIDGE)) {
            return changeBridge(id, false);
        }
        View view = access.store().view();
        Task task = ContainerWrites.existing(view, id);
        String network = AttachmentCalls.network(view, target).map(Network::getId).filter(found -> isIn(task, found))
                .orElseThrow(() -> Refusal.precondition("container " + ContainerTasks.name(task)
                        + " is not connected to network " + target).exception());
        return tracker.following(id, wait -> {
            remove(id, network);
            await(id, network, false, wait).ifPresent(why -> {
                throw new Refusal(Status.Code.UNAVAILABLE, "the container has not left the network yet: " + why)
                        .exception();
            });
            return ChangeNetworkResponse.getDefaultInstance();
        });
    }

    /** The bridge is the engine's, so only the node knows whether the container is on it. Tools know both refusals by their text. */
    private ChangeNetworkResponse changeBridge(String id, boolean member) {
        return tracker.following(id, wait -> {
            View view = access.store().view();
            Task task = ContainerWrites.existing(view, id);
            String name = ContainerTasks.name(task);
            if (isReportedIn(view, task, PredefinedNetworks.BRIDGE).equals(Optional.of(member))) {
                throw (member ? Refusal.denied("endpoint with name " + name + " already exists in network bridge")
                        : Refusal.precondition("container " + name + " is not connected to the network bridge"))
                        .exception();
            }
            Refusal.raise(AttachmentCalls.lack(view, task.getNodeId()));
            change(id, record -> record.setBridge(BoolValue.of(member)));
            await(id, PredefinedNetworks.BRIDGE, member, wait).ifPresent(why -> {
                ContainerRecord former = ContainerTasks.record(task);
                change(id, record -> former.hasBridge() ? record.setBridge(former.getBridge()) : record.clearBridge());
                throw Refusal.precondition("the container was not " + (member ? "connected: " : "disconnected: ") + why)
                        .exception();
            });
            return ChangeNetworkResponse.getDefaultInstance();
        });
    }

    private void change(String id, UnaryOperator<ContainerRecord.Builder> change) {
        access.store().update(access.term(), tx -> {
            Task.Builder changed = ContainerTasks.with(ContainerWrites.existing(tx, id), change).toBuilder();
            changed.getStatusBuilder().clearErr();
            return tx.update(Table.TASKS, changed.build());
        });
    }

    private static boolean isIn(Task task, String network) {
        return task.getSpec().getNetworksList().stream().anyMatch(config -> config.getTarget().equals(network));
    }

    private void remove(String id, String network) {
        access.store().update(access.term(), tx -> {
            Task task = ContainerWrites.existing(tx, id);
            Task.Builder left = task.toBuilder().clearNetworks().addAllNetworks(task.getNetworksList().stream()
                    .filter(attachment -> !attachment.getNetwork().getId().equals(network)).toList());
            left.getSpecBuilder().clearNetworks().addAllNetworks(task.getSpec().getNetworksList().stream()
                    .filter(config -> !config.getTarget().equals(network)).toList());
            left.getStatusBuilder().clearErr();
            return tx.update(Table.TASKS, left.build());
        });
    }

    /** Empty while the node does not report. The bridge is found by its name, which is a key; other networks by their ids. */
    private Optional<Boolean> isReportedIn(View view, Task task, String network) {
        String text = "\"" + network + (network.equals(PredefinedNetworks.BRIDGE) ? "\":" : "\"");
        return tracker.containers(view.get(Table.NODES, task.getNodeId()))
                .map(all -> all.get(ContainerTasks.containerId(task)))
                .map(container -> container.getNetworksJson().contains(text));
    }

    /** Waits until the node reports the container with or without the network; returns the reason if it does not. */
    private Optional<String> await(String id, String network, boolean member, TaskWait wait) {
        for (Instant end = access.clock().now().plus(PATIENCE); access.clock().now().isBefore(end); wait.pause()) {
            View view = access.store().view();
            Task task = ContainerWrites.existing(view, id);
            EngineOutcome outcome = wait.outcome();
            if (!task.getStatus().getErr().isEmpty() || ContainerTasks.isRefusal(outcome)) {
                return Optional.of(task.getStatus().getErr() + outcome.getMessage());
            }
            Optional<Boolean> reported = isReportedIn(view, task, network);
            if (reported.isEmpty()) {
                break;
            } else if (reported.get() == member) {
                return Optional.empty();
            }
        }
        return Optional.of("its node does not answer");
    }
}
