package io.osmia.shell.internal.command;

import io.grpc.Status;
import io.osmia.wire.ExpectedStatus;
import io.osmia.wire.osmia.CreateDashboardLinkRequest;
import io.osmia.wire.osmia.GetManagerStatusRequest;
import io.osmia.wire.osmia.GetSpaceRequest;
import io.osmia.wire.osmia.ListEvidenceRequest;
import io.osmia.wire.osmia.ListProblemsRequest;
import io.osmia.wire.osmia.ListProblemsResponse;
import io.osmia.wire.osmia.ListStagedUpdatesRequest;
import io.osmia.wire.osmia.ListVolumeTroublesRequest;
import io.osmia.wire.osmia.NodeEvidence;
import io.osmia.wire.osmia.NodeSpace;
import io.osmia.wire.osmia.StagedUpdate;
import io.osmia.wire.osmia.VolumeTrouble;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Queries for details that only Osmia has. The result is empty if the manager is SwarmKit's, or cannot answer at the moment. */
public final class OptionalQueries {

    private OptionalQueries() {}

    /** The id of the connected node. */
    public static String nodeId(NodeConnection session) {
        return told(() -> session.managerState()
                .getManagerStatus(GetManagerStatusRequest.getDefaultInstance())
                .getStatus()
                .getMember()
                .getNodeId())
                .orElse("");
    }

    /** The leader's evidence for a node's state: registration, last heartbeat, last error. */
    public static Optional<NodeEvidence> evidence(NodeConnection session, String nodeId) {
        ListEvidenceRequest request =
                ListEvidenceRequest.newBuilder().addNodeIds(nodeId).build();
        return told(() -> session.nodes().listEvidence(request).getNodesList()).stream()
                .flatMap(all -> all.stream())
                .filter(evidence -> evidence.getNodeId().equals(nodeId))
                .findFirst();
    }

    /** The free space of a node's disks and memory. */
    public static Optional<NodeSpace> space(NodeConnection session, String nodeId) {
        return told(() -> session.machines().withDeadlineAfter(5, TimeUnit.SECONDS)
                .getSpace(GetSpaceRequest.newBuilder().setNodeId(nodeId).build()));
    }

    /** The reasons why the leader cannot go on with a volume. */
    public static String trouble(NodeConnection session, String volumeId) {
        ListVolumeTroublesRequest request =
                ListVolumeTroublesRequest.newBuilder().addVolumeIds(volumeId).build();
        return told(() -> session.volumes().listVolumeTroubles(request).getVolumesList()).stream()
                .flatMap(List::stream)
                .map(VolumeTrouble::getReason)
                .collect(Collectors.joining("; "));
    }

    /** The canary and blue-green updates by service id. */
    static Map<String, StagedUpdate> stagedUpdates(NodeConnection session) {
        return told(() -> session.promotions().listStagedUpdates(ListStagedUpdatesRequest.getDefaultInstance()))
                .stream()
                .flatMap(response -> response.getUpdatesList().stream())
                .collect(Collectors.toMap(StagedUpdate::getServiceId, update -> update, (first, _) -> first));
    }

    public static Optional<ListProblemsResponse> problems(NodeConnection session, boolean withServices) {
        return told(() -> session.problems()
                .listProblems(ListProblemsRequest.newBuilder().setWithServices(withServices).build()));
    }

    public static Optional<String> dashboardLink(NodeConnection session) {
        return told(() -> session.dashboards().createLink(CreateDashboardLinkRequest.getDefaultInstance()).getUrl());
    }

    private static <T> Optional<T> told(Supplier<T> question) {
        return ExpectedStatus.emptyOn(question::get, Status.Code.UNIMPLEMENTED, Status.Code.UNAVAILABLE,
                Status.Code.ABORTED,
                Status.Code.FAILED_PRECONDITION, Status.Code.DEADLINE_EXCEEDED);
    }
}
