package io.osmia.addon.retire;

import io.osmia.api.notification.Problem;
import io.osmia.client.NodeName;
import io.osmia.client.OsmiaClient;
import io.osmia.client.plugin.Controller;
import io.osmia.client.plugin.ControllerContext;
import io.osmia.wire.osmia.ListSlotVolumesRequest;
import io.osmia.wire.osmia.LocalVolumesGrpc;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeRole;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.Designate;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/** Removes nodes that stay down. */
@Component(configurationPid = "io.osmia.addon.retire")
@Designate(ocd = RetireController.Config.class)
public final class RetireController implements Controller {

    /** Problem: the plugin {@code retire} has {@code managers} without {@code minutes}. */
    private static final String RETIRE_INCOMPLETE = "retire-incomplete";
    /** Problem: a dead node is not removed, because it holds local volumes. */
    private static final String NODE_KEPT = "node-kept";

    private static final Duration PERIOD = Duration.ofSeconds(15);

    @ObjectClassDefinition(name = "Retire", description = "The removal of nodes that stay down")
    @interface Config {
        @AttributeDefinition(description = "Minutes that a node must be down before it is removed; 0 for never", min = "0")
        int minutes() default 0;

        @AttributeDefinition(description = "A dead manager is removed once this many others are reachable; 0 for never", min = "0")
        int managers() default 0;
    }

    private final RetirementRules rules;

    @Activate
    public RetireController(Config config) {
        rules = new RetirementRules(Duration.ofMinutes(config.minutes()), config.managers());
    }

    @Override
    public String name() {
        return "retire";
    }

    @Override
    public void run(ControllerContext context) throws InterruptedException {
        // A demotion changes the node object. After a change of the leader, such a node waits its time again.
        Set<String> demoted = new HashSet<>();
        while (rules.after().isPositive()) {
            // The pause comes first, so that nodes can return after an outage of all managers.
            Thread.sleep(PERIOD);
            context.report(retire(context.client(), demoted));
        }
        context.report(rules.managers() == 0 ? List.of()
                : List.of(
                        Problem.warning(RETIRE_INCOMPLETE, "plugin", "", name(),
                                "dead managers are not removed, because the plugin's setting 'minutes' is not set")
                                .next("Set how long a node may be down before it is removed.",
                                        "osmia plugin set retire minutes=1440")));
    }

    private List<Problem> retire(OsmiaClient client, Set<String> demoted) {
        List<Node> nodes = client.nodes().list();
        demoted.retainAll(nodes.stream().filter(RetirementRules::isDown).map(Node::getId).toList());
        List<Node> workers = rules.workers(nodes, demoted, Instant.now());
        List<String> withData = workers.isEmpty() ? List.of()
                : client.retry(() -> LocalVolumesGrpc.newBlockingStub(client.channel())
                        .listSlotVolumes(ListSlotVolumesRequest.getDefaultInstance()).getNodeIdsWithDataList());
        List<Problem> kept = new ArrayList<>();
        for (Node worker : workers) {
            if (withData.contains(worker.getId())) {
                kept.add(Problem
                        .warning(NODE_KEPT, "node", worker.getId(), NodeName.of(worker),
                                "the node is not removed, because it holds local volumes")
                        .next("Bring the machine back, or remove the node and lose its data.",
                                "osmia node rm " + worker.getId()));
            } else {
                client.nodes().remove(worker.getId()); // refused if the node has returned meanwhile
            }
        }
        rules.manager(nodes, Instant.now()).ifPresent(manager -> {
            client.nodes().update(manager.getId(), spec -> spec.toBuilder().setDesiredRole(NodeRole.WORKER).build());
            demoted.add(manager.getId());
        });
        return kept;
    }
}
