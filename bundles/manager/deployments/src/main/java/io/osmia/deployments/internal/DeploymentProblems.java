package io.osmia.deployments.internal;

import io.osmia.api.notification.Problem;
import io.osmia.store.View;
import io.osmia.wire.Times;
import io.osmia.wire.osmia.Deployment;
import io.osmia.wire.osmia.StoredDeployment;
import java.util.Optional;

/** The problems of deployments that have ended badly (rule 3.18.8). */
final class DeploymentProblems {

    /** Problem: an atomic or unattended deployment has failed, and no client was waiting for the result. */
    private static final String DEPLOYMENT_FAILED = "deployment-failed";
    /** Problem: a deployment has failed, and the previous version of a service does not run either. */
    private static final String ROLLBACK_FAILED = "rollback-failed";

    /** Problem: a deployment has failed, and a service keeps its new image because that image may already have converted its data. */
    private static final String NOT_DOWNGRADED = "rollback-unsafe";

    private DeploymentProblems() {}

    static Optional<Problem> of(StoredDeployment stored) {
        Deployment deployment = stored.getDeployment();
        boolean awaitsJob = deployment.getChangesLeft() > 0 && !deployment.getReason().isEmpty();
        boolean isDue = deployment.hasEnded() || awaitsJob || deployment.getUnattended(); // a rollback can take long
        if (!isDue || !deployment.hasFailure()
                || deployment.getState() == Deployment.State.SUPERSEDED
                || stored.getServicesCount() == 0) {
            return Optional.empty();
        }
        String service = stored.getServices(0).getName();
        String kind = deployment.getStack().isEmpty() ? "service" : "stack";
        String name = deployment.getStack().isEmpty() ? service : deployment.getStack();
        String cause = "The deployment by " + deployment.getAuthor()
                + (deployment.getState() == Deployment.State.ROLLED_BACK ? " was rolled back: " : " has failed: ")
                + deployment.getFailure().getReason()
                + (deployment.getReason().isEmpty() ? "" : "; " + deployment.getReason());
        if (deployment.getState() == Deployment.State.ROLLBACK_FAILED) {
            return Optional.of(Problem
                    .critical(ROLLBACK_FAILED, kind, name, name, cause)
                    .next("The new version may have changed the data. Deploy a version that works, or restore a backup.",
                            "osmia service logs " + service));
        }
        String failed = deployment.getState() == Deployment.State.FAILED ? deployment.getFailure().getService() : "";
        if (deployment.hasEnded() && deployment.getNotDowngradedCount() > 0) {
            String writer = deployment.getNotDowngraded(0);
            return Optional.of(Problem.warning(NOT_DOWNGRADED, kind, name, name,
                    cause + ". Service " + writer
                            + " was not rolled back, because its new image may have converted its data.")
                    .afterFailureOf(failed)
                    .next("Deploy a version that works. To roll back, deploy the previous image; if that cannot read the data, restore a"
                            + " backup with 'osmia volume restore'.", "osmia volume backups " + writer));
        }
        // The problems of its services tell of any other deployment.
        return stored.getReported() || !(deployment.getAtomic() || deployment.getUnattended()) ? Optional.empty()
                : Optional.of(Problem.warning(DEPLOYMENT_FAILED, kind, name, name, cause)
                        .afterFailureOf(failed)
                        .next("Deploy a version that works, or acknowledge this problem.",
                                "osmia " + kind + " history " + name));
    }

    /** A problem ends when one of its services is changed. It also ends when the rollback works after all, or with the next deployment. */
    static boolean lasts(DeploymentParts parts, StoredDeployment stored) {
        View view = parts.view();
        Deployment deployment = stored.getDeployment();
        if (of(stored).isEmpty() || !stored.getServicesList().stream()
                .allMatch(service -> Specs.isExpected(view, service.getName(), service.getSpec()))) {
            return false;
        }
        if (deployment.getState() == Deployment.State.ROLLBACK_FAILED && deployment.getChangesLeft() == 0) {
            return Specs.service(view, stored.getServices(0).getName())
                    .map(service -> parts.tasks(view, service).convergence())
                    .filter(tasks -> tasks.getDone() < tasks.getDesired()) // its rollback may have paused, and have all its tasks nevertheless
                    .isPresent();
        }
        return DeploymentRecords.ofStack(view, deployment.getStack()).stream()
                .noneMatch(other -> follows(other.getDeployment(), deployment));
    }

    /** An automatic update of another service may have waited for the rollback, and would end the problem before its alert. */
    private static boolean follows(Deployment other, Deployment failed) {
        return Times.of(other.getSubmitted()).isAfter(Times.of(failed.getEnded()))
                && (!other.getUnattended() || other.getAuthor().equals(failed.getAuthor()));
    }
}
