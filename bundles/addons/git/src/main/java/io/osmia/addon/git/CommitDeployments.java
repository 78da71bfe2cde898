package io.osmia.addon.git;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.osmia.client.DeploymentCatalog;
import io.osmia.client.OsmiaClient;
import io.osmia.wire.osmia.Deployment;
import io.osmia.wire.osmia.SubmitDeploymentRequest;
import io.osmia.wire.swarmkit.Service;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Reads the leader's deployments for the commits of one stack. */
record CommitDeployments(OsmiaClient client, String stack) {

    private static final String SOURCE = "commit ";

    static SubmitDeploymentRequest.Builder settings(String commit) {
        return SubmitDeploymentRequest.newBuilder().setSource(SOURCE + LastCommit.abbreviated(commit))
                .setUnattended(true).setReportsFailure(true);
    }

    static boolean hasRolledBack(Service service) {
        return service.getUpdateStatus().getState().name().startsWith("ROLLBACK_");
    }

    static String failureText(Deployment failed) {
        return DeploymentCatalog.reasonText(failed)
                + (failed.getState() == Deployment.State.ROLLED_BACK ? "; " + failed.getSource() + " was rolled back"
                        : "");
    }

    /** Those that the leader still keeps. */
    List<Deployment> find(List<String> ids) {
        return ids.stream().flatMap(id -> client.deployments().find(stack, id).stream()).toList();
    }

    /** The first verdict after a submission. Earlier commits that are still observed can fail it too. */
    Verdict begunWith(Deployment submitted) {
        List<String> ids = client.deployments().list(stack).stream()
                .filter(other -> other.getId().equals(submitted.getId()) || isUndecided(other)).map(Deployment::getId)
                .toList();
        return new Verdict(ids, false, "");
    }

    private static boolean isUndecided(Deployment deployment) {
        return deployment.getUnattended() && deployment.getSource().startsWith(SOURCE) && !deployment.hasEnded()
                && !deployment.hasFailure();
    }

    /** The present verdict. A deployment that was superseded has not failed: a change by hand is only a difference. */
    Verdict verdict(LastCommit last) {
        if (last.verdict().isFinal()) {
            return last.verdict();
        }
        if (last.verdict().deployments().isEmpty()) {
            return watch(last);
        }
        List<Deployment> all = find(last.verdict().deployments());
        List<Deployment> open = all.stream().filter(deployment -> !deployment.hasEnded()).toList();
        Optional<Deployment> first = all.stream().filter(Deployment::hasFailure).findFirst();
        String failure = first
                .map(failed -> position(failed.getFailure().getService(), last.watched()) + failureText(failed))
                .orElse(last.verdict().failure());
        String service = first.filter(failed -> failed.getState() == Deployment.State.FAILED)
                .map(failed -> failed.getFailure().getService()).orElse(last.verdict().failedService());
        return new Verdict(open.stream().map(Deployment::getId).toList(), open.stream().allMatch(Deployment::hasReady),
                failure, service);
    }

    /** Has the leader judge a commit that was written without a deployment, as happens when the store is full. */
    private Verdict watch(LastCommit last) {
        Set<String> names = new TreeSet<>(last.watched().keySet());
        names.retainAll(Fingerprints.stored(client, stack).keySet());
        if (names.isEmpty()) {
            return Verdict.READY;
        }
        try {
            return begunWith(client.deployments().submit(
                    settings(last.commit()).setStack(stack).setId("git-" + last.began()).addAllWatched(names).build()));
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() != Status.Code.RESOURCE_EXHAUSTED) {
                throw e;
            }
            return last.verdict(); // a full store has its own problem, and must not stop the polls
        }
    }

    private static String position(String service, Map<String, String> watched) {
        return watched.containsKey(service) ? watched.get(service) + ": " : "";
    }
}
