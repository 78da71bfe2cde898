package io.osmia.shell.internal.node;

import io.grpc.StatusRuntimeException;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.plan.Changes;
import io.osmia.text.VisibleText;
import io.osmia.wire.osmia.GetPlanRequest;
import io.osmia.wire.osmia.ListDrainVetoesRequest;
import io.osmia.wire.osmia.PendingTasks;
import io.osmia.wire.osmia.ServicePlan;
import io.osmia.wire.swarmkit.Node;
import java.util.List;
import java.util.Map;

/** Names the services that a drain cannot move, before it begins (rule 3.14.5). */
final class DrainWarnings {

    private DrainWarnings() {}

    static void print(NodeConnection session, List<String> nodes) {
        for (ServicePlan service : plan(session, nodes)) {
            service.getWithoutDataList().forEach(text -> session.err().println(VisibleText.line("warning: " + text
                    + "; a drain with --move-volumes takes data along")));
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
                ? ", and the drain will not end, because it keeps the minimum of running tasks"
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
