package io.osmia.importer;

import io.osmia.model.SpecReferences;
import io.osmia.settings.DockerSocket;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.PortConfig;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.TaskSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Translates the spec of a swarm's service for another cluster. */
final class ImportedSpecs {

    /** Keeps a global service from getting tasks, since no node has this id. */
    static final String STOPPED = "node.id==stopped";

    private static final int FIRST_EPHEMERAL_PORT = 32_768;

    private static final Pattern NODE_ID =
            Pattern.compile("\\s*node\\.id\\s*([=!]=)\\s*(\\w+)\\s*", Pattern.CASE_INSENSITIVE);

    private ImportedSpecs() {}

    /**
     * The spec as a current Docker client would submit it, with host names instead of node ids, which are new in the
     * cluster.
     */
    @SuppressWarnings("deprecation")
    static ServiceSpec portable(ServiceSpec original, List<Node> nodes) {
        ServiceSpec.Builder spec = DockerSocket.mark(original).toBuilder().clearNetworks();
        TaskSpec.Builder task = spec.getTaskBuilder();
        if (task.getNetworksCount() == 0) {
            task.addAllNetworks(original.getNetworksList());
        }
        for (int i = 0; i < task.getPlacement().getConstraintsCount(); i++) {
            task.getPlacementBuilder().setConstraints(i, byHostName(task.getPlacement().getConstraints(i), nodes));
        }
        return spec.build();
    }

    private static String byHostName(String constraint, List<Node> nodes) {
        Matcher byId = NODE_ID.matcher(constraint);
        if (!byId.matches()) {
            return constraint;
        }
        return nodes.stream()
                .filter(node -> node.getId().equalsIgnoreCase(byId.group(2)))
                .map(node -> node.getDescription().getHostname())
                .filter(name -> !name.isEmpty())
                .findFirst()
                .map(name -> "node.hostname" + byId.group(1) + name)
                .orElse(constraint);
    }

    /** The ids that a service of the swarm refers to. It may have its networks in their old place. */
    static List<String> references(Service service) {
        return SpecReferences.ids(portable(service.getSpec(), List.of()));
    }

    /** Whether nodes forward the port although a program listens there: they see no SCTP, and take high UDP ports for clients. */
    static boolean isTakenAtOnce(PortConfig port) {
        return port.getPublishMode() == PortConfig.PublishMode.INGRESS && (port
                .getProtocol() == PortConfig.Protocol.SCTP
                || (port.getProtocol() == PortConfig.Protocol.UDP && port.getPublishedPort() >= FIRST_EPHEMERAL_PORT));
    }

    /** The spec without the ports that it would take from a running swarm. */
    static ServiceSpec besideSwarm(ServiceSpec spec) {
        List<PortConfig> ports =
                spec.getEndpoint().getPortsList().stream().filter(port -> !isTakenAtOnce(port)).toList();
        return ports.size() == spec.getEndpoint().getPortsCount() ? spec
                : spec.toBuilder().setEndpoint(spec.getEndpoint().toBuilder().clearPorts().addAllPorts(ports)).build();
    }

    /** The spec of a service that gets no tasks. */
    static ServiceSpec stopped(ServiceSpec original) {
        ServiceSpec.Builder spec = original.toBuilder();
        switch (spec.getModeCase()) {
            case REPLICATED -> spec.getReplicatedBuilder().setReplicas(0);
            case REPLICATED_JOB -> spec.getReplicatedJobBuilder().setTotalCompletions(0);
            case GLOBAL, GLOBAL_JOB, MODE_NOT_SET ->
                spec.getTaskBuilder().getPlacementBuilder().addConstraints(STOPPED);
        }
        return spec.build();
    }

    static boolean isJob(ServiceSpec spec) {
        return spec.hasReplicatedJob() || spec.hasGlobalJob();
    }

    /** Whether the cluster chooses the number of one of the service's ingress ports. */
    static boolean hasDynamicPort(ServiceSpec spec) {
        return spec.getEndpoint().getPortsList().stream().anyMatch(
                port -> port.getPublishedPort() == 0 && port.getPublishMode() == PortConfig.PublishMode.INGRESS);
    }

    /** The ways in which the imported service behaves differently from the original. */
    static List<String> notes(Service original, ServiceSpec portable) {
        List<String> notes = new ArrayList<>();
        if (isJob(portable)) {
            notes.add("a job is not run again; to run it, " + (portable.hasGlobalJob()
                    ? "remove the constraint " + STOPPED
                    : "scale it to " + portable.getReplicatedJob().getTotalCompletions()));
        }
        if (!portable.getTask().getPlacement().equals(original.getSpec().getTask().getPlacement())) {
            notes.add("constraints name the host instead of the node's id");
        }
        if (hasDynamicPort(portable)) {
            notes.add("dynamically assigned ports may change");
        }
        switch (original.getUpdateStatus().getState()) {
            case UPDATING, PAUSED, ROLLBACK_STARTED, ROLLBACK_PAUSED ->
                notes.add("an update was unfinished; all tasks get its spec");
            default -> {}
        }
        return notes;
    }
}
