package io.osmia.shell.internal.quickstart;

import io.grpc.StatusRuntimeException;
import io.osmia.client.connect.NotReachableException;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.wire.swarmkit.ListServicesRequest;
import io.osmia.wire.swarmkit.ListTasksRequest;
import io.osmia.wire.swarmkit.RemoveServiceRequest;
import io.osmia.wire.swarmkit.Service;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** Ends the services, the node and the remaining processes, each step with a timeout, and removes the directory. */
final class QuickstartStop {

    private static final Duration POLL = Duration.ofMillis(50);
    private static final Duration TASKS_BOUND = Duration.ofSeconds(30);
    private static final Duration NODE_BOUND = Duration.ofSeconds(15);
    private static final Duration LEFT_BOUND = Duration.ofSeconds(5);

    private final NodeConnection session;
    private final QuickstartDirectory folder;

    QuickstartStop(NodeConnection session, QuickstartDirectory folder) {
        this.session = session;
        this.folder = folder;
    }

    /** A condition to poll. */
    private interface Condition {
        boolean holds() throws IOException;
    }

    void run() throws IOException {
        Optional<HostProcess> node = folder.node().filter(HostProcess::isAlive);
        if (node.isPresent()) {
            endTasks();
            end(node.get());
        }
        endLeftProcesses();
        folder.remove();
    }

    /** Removes all services. If that fails, {@link #endLeftProcesses} ends their processes. */
    private void endTasks() throws IOException {
        try {
            List<Service> services = session.control()
                    .listServices(ListServicesRequest.getDefaultInstance())
                    .getServicesList();
            for (Service service : services) {
                session.control()
                        .removeService(RemoveServiceRequest.newBuilder()
                                .setServiceId(service.getId())
                                .build());
            }
            await(TASKS_BOUND, () -> session.control()
                    .listTasks(ListTasksRequest.getDefaultInstance())
                    .getTasksCount() == 0);
        } catch (NotReachableException e) {
            session.err().println("The node does not answer; stopping its processes directly.");
        } catch (StatusRuntimeException e) {
            session.err()
                    .println("The node refuses to remove its services (" + Failure.of(e).getMessage()
                            + "); stopping its processes directly.");
        }
    }

    private void end(HostProcess node) throws IOException {
        node.terminate();
        if (!await(NODE_BOUND, () -> !node.isAlive())) {
            node.kill();
            await(NODE_BOUND, () -> !node.isAlive());
        }
    }

    private void endLeftProcesses() throws IOException {
        LeftoverProcesses left = new LeftoverProcesses(folder);
        left.find().forEach(HostProcess::terminate);
        if (!await(LEFT_BOUND, () -> left.find().isEmpty())) {
            // A process may fork while others are killed, so the search repeats until it finds none.
            await(LEFT_BOUND, () -> {
                List<HostProcess> found = left.find();
                found.forEach(HostProcess::kill);
                return found.isEmpty();
            });
        }
        List<HostProcess> alive = left.find();
        if (!alive.isEmpty()) {
            throw Failure.refused("process " + alive.getFirst().pid() + " does not exit; kill it, then try again");
        }
    }

    private boolean await(Duration bound, Condition condition) throws IOException {
        Instant end = session.now().plus(bound);
        while (!condition.holds()) {
            if (!session.now().isBefore(end)) {
                return false;
            }
            session.surroundings().pause().accept(POLL);
        }
        return true;
    }
}
