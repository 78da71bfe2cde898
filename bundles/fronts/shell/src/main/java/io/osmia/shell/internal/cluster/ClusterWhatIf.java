package io.osmia.shell.internal.cluster;

import io.grpc.StatusRuntimeException;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.OutputOptions;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.shell.internal.command.Warning;
import io.osmia.shell.internal.plan.Changes;
import io.osmia.shell.internal.plan.PlanOptions;
import io.osmia.shell.internal.plan.PlanText;
import io.osmia.shell.internal.service.ServiceScale;
import io.osmia.shell.process.ExitCode;
import io.osmia.wire.osmia.GetPlanRequest;
import io.osmia.wire.osmia.GetPlanResponse;
import io.osmia.wire.osmia.ListProblemsRequest;
import io.osmia.wire.osmia.ObjectChange;
import io.osmia.wire.swarmkit.Node;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

@Command(name = "what-if", description = "Show which services would lack replicas after failures and changes. Nothing is changed.", sortOptions = false, footer = {
    "", "Exit code 7 if a service would lack replicas.", "  osmia cluster what-if --down zone=a",
    "  osmia cluster what-if --scale web=20 --any-one-down"})
final class ClusterWhatIf extends SessionCommand {

    @Option(names = "--down", paramLabel = "NODE|LABEL=VALUE", description = "Simulate the failure of this node, or of all nodes with this label. Repeatable.")
    private List<String> down = new ArrayList<>();

    @Option(names = "--drain", paramLabel = "NODE", description = "Simulate a drain of this node. Repeatable.")
    private List<String> drain = new ArrayList<>();

    @Option(names = "--scale", paramLabel = "SERVICE=REPLICAS", description = "Simulate scaling this service. Repeatable.")
    private List<String> scale = new ArrayList<>();

    @Option(names = "--add-nodes", paramLabel = "N", description = "Simulate adding this many empty workers. Needs --like.")
    private @Nullable Integer added;

    @Option(names = "--like", paramLabel = "NODE", description = "The added nodes have the resources, executors and labels of this node.")
    private @Nullable String like;

    @Option(names = "--strategy", paramLabel = "STRATEGY", description = "Use this strategy for the new tasks of services that do not set one.")
    private @Nullable String strategy;

    @Option(names = "--any-one-down", description = "After the other changes, simulate the failure of each node, one at a time.")
    private boolean anyOneDown;

    @Mixin
    private final OutputOptions output = new OutputOptions();

    ClusterWhatIf(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() {
        check();
        GetPlanResponse plan = PlanOptions.ask(session, this::request);
        if (!output.printedJson(session.out(), plan)) {
            print(plan);
        }
        if (anyOneDown || !down.isEmpty()) {
            warnOfOtherPlugins();
        }
        if (plan.getOutcome() == GetPlanResponse.Outcome.WOULD_NOT_CONVERGE) {
            exitWith(ExitCode.WOULD_NOT_CONVERGE);
        }
    }

    /** The plan was made with the plugins of the present leader. */
    private void warnOfOtherPlugins() {
        try {
            session.problems().listProblems(ListProblemsRequest.getDefaultInstance()).getProblemsList().stream()
                    .filter(problem -> problem.getCode().equals("plugins-differ"))
                    .forEach(problem -> Warning.print(session,
                            "plugin " + problem.getName() + ": " + problem.getReason()));
        } catch (StatusRuntimeException unknown) {
            // The plan is valid without this warning.
        }
    }

    private void check() {
        if ((added == null) != (like == null)) {
            throw Failure.usage("give --add-nodes and --like together");
        }
        if (added != null && added < 1) {
            throw Failure.usage("--add-nodes must be at least 1, not " + added);
        }
        if (down.isEmpty() && drain.isEmpty() && scale.isEmpty() && added == null && !anyOneDown) {
            throw Failure.usage("give at least one of --down, --drain, --scale, --add-nodes and --any-one-down"
                    + (strategy == null ? "" : "; --strategy alone moves no task"));
        }
    }

    private GetPlanRequest request() {
        GetPlanRequest.Builder request = GetPlanRequest.newBuilder().setAnyOneDown(anyOneDown);
        if (strategy != null) {
            request.addChangesBuilder().setStrategy(strategy);
        }
        request.addAllChanges(ServiceScale.changes(session, scale));
        // Drains come before failures, because they carry the present version of their node.
        request.addAllChanges(Changes.drains(session, drain));
        down.stream().flatMap(word -> nodes(word).stream()).map(Node::getId).distinct()
                .forEach(id -> request.addChangesBuilder().setNodeDown(id));
        if (added != null && like != null) {
            request.addChangesBuilder().getAddNodesBuilder().setCount(added)
                    .setLikeNodeId(session.node(like).getId());
        }
        return request.build();
    }

    private List<Node> nodes(String word) {
        int equals = word.indexOf('=');
        if (equals < 0) {
            return List.of(session.node(word));
        }
        String key = word.substring(0, equals);
        String value = word.substring(equals + 1);
        List<Node> labelled = session.client().nodes().list().stream()
                .filter(node -> value.equals(node.getSpec().getAnnotations().getLabelsMap().get(key)))
                .toList();
        if (labelled.isEmpty()) {
            throw Failure
                    .refused("no node has the label " + word + "; 'osmia node inspect' shows the labels of a node");
        }
        return labelled;
    }

    /** Leaves out the added nodes, whose specs would only repeat the labels of their model. */
    private void print(GetPlanResponse plan) {
        new PlanText(session.out()).print(plan.toBuilder().clearChanges()
                .addAllChanges(plan.getChangesList().stream()
                        .filter(change -> change.getAction() != ObjectChange.Action.CREATE).toList())
                .build());
    }
}
