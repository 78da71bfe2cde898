package io.osmia.shell.internal.node;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.osmia.client.NodeName;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.plan.Changes;
import io.osmia.text.VisibleText;
import io.osmia.wire.ExpectedStatus;
import io.osmia.wire.osmia.GetPlanRequest;
import io.osmia.wire.osmia.ListDrainVetoesRequest;
import io.osmia.wire.osmia.ListSlotVolumesRequest;
import io.osmia.wire.osmia.PendingTasks;
import io.osmia.wire.osmia.ServicePlan;
import io.osmia.wire.osmia.SlotVolumes;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeSpec;
import java.util.List;
import java.util.Map;

/** Names the services that a drain cannot move, before it begins (rule 3.14.5). */
final class DrainWarnings {

    private DrainWarnings() {}

    /** Refuses a drain after which a service would be down, because its tasks wait for their data on that node. */
    static void refuseOutage(NodeConnection session, List<String> nodes) {
        List<SlotVolumes> slots = ExpectedStatus.emptyOn(
                () -> session.localVolumes().listSlotVolumes(ListSlotVolumesRequest.getDefaultInstance())
                        .getSlotsList(),
                Status.Code.UNIMPLEMENTED).orElse(List.of()).stream().filter(SlotVolumes::getBlocksDrain).toList();
        for (String name : slots.isEmpty() ? List.<String>of() : nodes) {
            Node node = session.node(name);
            List<String> services = slots.stream().filter(slot -> slot.getNodeId().equals(node.getId()))
                    .map(SlotVolumes::getServiceId).distinct()
                    .map(id -> session.client().services().get(id).getSpec().getAnnotations().getName()).sorted()
                    .toList();
            if (!services.isEmpty() && node.getSpec().getAvailability() != NodeSpec.Availability.DRAIN) {
                throw Failure.refused("node " + NodeName.of(node) + " has the data of " + String.join(", ", services)
                        + ", which would be down until the node is active again; nothing was drained. Add --move-volumes to"
                        + " move the data too, or --allow-unavailable to stop "
                        + (services.size() == 1 ? "it" : "them"));
            }
        }
    }

    static void print(NodeConnection session, List<String> nodes) {
        for (ServicePlan service : plan(session, nodes)) {
            service.getWithoutDataList().forEach(text -> session.err().println(VisibleText.line("warning: " + text
                    + "; a drain with --move-volumes moves the data too")));
            if (!service.getConverges() && service.getPendingCount() > 0) {
                session.err().println(VisibleText.line("warning: tasks of " + service.getName() + " cannot move: "
                        + service.getPending(0).getReason() + "; " + service.getRunningAfter() + " of "
                        + service.getWanted() + " will run" + staying(service)));
            }
        }
    }

    private static String staying(ServicePlan service) {
        long pending = service.getPendingList().stream().mapToLong(PendingTasks::getCount).sum();
        return service.getRunningAfter() + pending > service.getWanted()
                ? ", and the drain will not finish, because it keeps the minimum of running tasks"
                : "";
    }

    /** Empty without a plan: the drain goes on also with managers that make none, and reports unknown nodes itself. */
    private static List<ServicePlan> plan(NodeConnection session, List<String> nodes) {
        try {
            return session.plans()
                    .getPlan(GetPlanRequest.newBuilder().addAllChanges(Changes.drains(session, nodes)).build())
                    .getServicesList();
        } catch (StatusRuntimeException noPlan) {
            return List.of();
        }
    }

    /** By task id, why tasks stay on a drained node. Empty if the leader does not answer, since the drain goes on without this. */
    static Map<String, String> vetoes(NodeConnection session, Node node) {
        try {
            return session.stops().listDrainVetoes(ListDrainVetoesRequest.newBuilder().setNodeId(node.getId()).build())
                    .getVetoesMap();
        } catch (StatusRuntimeException noAnswer) {
            return Map.of();
        }
    }
}
