package io.osmia.shell.internal.cluster;

import io.grpc.StatusRuntimeException;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.text.DeploymentText;
import io.osmia.wire.osmia.Deployment;
import io.osmia.wire.osmia.DeploymentsGrpc;
import io.osmia.wire.osmia.ListDeploymentsRequest;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** The lines of {@code osmia status} about deployments that are under way, and about warnings that nobody has seen. */
final class DeploymentNotes {

    /** Only the leader answers, and the status is needed most when the leader hangs. */
    private static final Duration TIMEOUT = Duration.ofSeconds(1);

    private DeploymentNotes() {}

    /** Empty if the leader runs SwarmKit, or does not answer in time. */
    static List<String> ask(NodeConnection session) {
        try {
            return lines(DeploymentsGrpc.newBlockingStub(session.client().channel()).withDeadlineAfter(TIMEOUT)
                    .listDeployments(ListDeploymentsRequest.getDefaultInstance()).getDeploymentsList());
        } catch (StatusRuntimeException e) {
            return List.of();
        }
    }

    private static List<String> lines(List<Deployment> latest) {
        return Stream.concat(
                latest.stream().filter(deployment -> !deployment.hasEnded())
                        .map(deployment -> "stack " + deployment.getStack() + ": " + DeploymentText.of(deployment)),
                latest.stream().filter(deployment -> deployment.getUnattended() && deployment.getWarningsCount() > 0)
                        .map(DeploymentNotes::warning))
                .toList();
    }

    private static String warning(Deployment deployment) {
        int more = deployment.getWarningsCount() - 1;
        return "stack " + deployment.getStack() + ": warning: " + deployment.getWarnings(0)
                + (more == 0 ? ""
                        : " (and " + more + " more; see 'osmia stack history " + deployment.getStack() + "')");
    }
}
