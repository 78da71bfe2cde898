package io.osmia.addon.images;

import io.grpc.StatusRuntimeException;
import io.osmia.addon.images.Attempt.Step;
import io.osmia.api.notification.Problem;
import io.osmia.client.ConvergenceWatch;
import io.osmia.client.DeploymentCatalog;
import io.osmia.client.OsmiaClient;
import io.osmia.wire.osmia.Deployment;
import io.osmia.wire.osmia.DeploymentFailure;
import io.osmia.wire.osmia.ServiceConvergence;
import io.osmia.wire.swarmkit.Service;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** One pass over the services: notes the verdicts of deployments, checks the tags that are due, and begins updates. */
final class ImagePass {

    /** A later update would restart the service far from its schedule. */
    private static final Duration LONGEST_PREPARATION = Duration.ofHours(3);

    private final OsmiaClient client;
    private final Survey survey;
    private final Attempts attempts;
    private final List<Problem> problems = new ArrayList<>();

    /** The attempts that are stored, and have no deployment yet. */
    private final Set<Attempt> unsubmitted = new HashSet<>();

    /** The ids of the services that a deployment may have changed since the survey. */
    private final Set<String> moving = new HashSet<>();

    ImagePass(OsmiaClient client, InstantSource clock) {
        this.client = client;
        this.survey = Survey.of(client, clock);
        this.attempts = new Attempts(client);
    }

    List<Problem> run(TagChecks checks) {
        attempts.keepOnly(
                survey.services().stream().filter(service -> PinnedImage.of(service.getSpec()).isPresent()).toList());
        List<Service> watched = survey.watched();
        TagChecks.Known known = checks.check(client, survey, watched);
        List<UpdateGroup> groups = UpdateGroup.all(survey, known);
        for (Service service : survey.services()) {
            if (attempts.of(service).isActive()) {
                step(service, () -> follow(service, groups));
            }
        }
        groups.forEach(group -> step(group.initiator().service(), () -> beginIfDue(group)));
        ImageProblems found = new ImageProblems(survey, known, attempts, groups);
        watched.stream().filter(service -> !moving.contains(service.getId()))
                .forEach(service -> found.ofImage(service).ifPresent(problems::add));
        watched.forEach(service -> problems.addAll(found.ofTags(service)));
        return problems;
    }

    /** Whether the next pass should follow soon. */
    boolean isUpdating() {
        return survey.services().stream().filter(service -> moving.contains(service.getId())).map(attempts::of)
                .anyMatch(attempt -> !attempt.isActive() || !attempt.isOlderThan(Turns.TURN, survey.now()));
    }

    /** The next pass repeats a step that has failed. A stale version or a new leader needs no attention. */
    private void step(Service service, Runnable step) {
        try {
            step.run();
        } catch (StatusRuntimeException e) {
            Attempt attempt = attempts.of(service);
            if (ImageUpdate.isRefusal(e) || (attempt.isActive() && attempt.isOlderThan(Turns.TURN, survey.now()))) {
                problems.add(ImageProblems.stuck(service, String.valueOf(e.getMessage())));
            }
        }
    }

    private void follow(Service service, List<UpdateGroup> groups) {
        moving.add(service.getId());
        Attempt attempt = attempts.of(service);
        Optional<Deployment> deployment = client.deployments().find(Services.stack(service), attempt.deploymentId());
        if (deployment.isPresent() && updates(deployment.get(), service)) {
            attempts.put(mirror(service, attempt, deployment.get()));
        } else if (attempt.step() == Step.UPDATING || Services.runs(service, attempt.digest())) {
            // The leader keeps only the last deployments, and a user may have deployed the image by hand.
            attempts.put(attempt.at(Step.ENDED, ""));
        } else if (deployment.isPresent()
                || groups.stream()
                        .noneMatch(group -> group.has(Services.name(service)) && group.veto(attempts).isEmpty())) {
            attempts.put(attempt.at(Step.POSTPONED, ""));
        } else if (attempt.isOlderThan(LONGEST_PREPARATION, survey.now())) {
            attempts.put(attempt.at(Step.POSTPONED,
                    "the update could not start within " + LONGEST_PREPARATION.toHours() + " hours"));
        } else {
            unsubmitted.add(attempt);
        }
    }

    /** False also if a user has superseded the deployment before its first write. */
    private static boolean updates(Deployment deployment, Service service) {
        return deployment.getChangesList().stream().anyMatch(change -> change.getName().equals(Services.name(service)))
                && (deployment.getState() != Deployment.State.SUPERSEDED || hasWritten(deployment));
    }

    private static boolean hasWritten(Deployment deployment) {
        return deployment.getTakenBackCount() > 0 || deployment.getChangesLeft() < deployment.getChangesCount();
    }

    private Attempt mirror(Service service, Attempt attempt, Deployment deployment) {
        if (!deployment.hasEnded()) {
            return attempt.at(hasWritten(deployment) ? Step.UPDATING : Step.PREPARING, "");
        }
        if (!deployment.hasFailure()) {
            return attempt.at(Step.ENDED, "");
        }
        String why = DeploymentCatalog.reasonText(deployment).replace("service " + Services.name(service) + ": ", "");
        return attempt.at(isToBlame(attempt, deployment.getFailure()) ? Step.ENDED : Step.POSTPONED, why);
    }

    /** The other images of a group get another attempt, together with the successor of the one that has failed. */
    private boolean isToBlame(Attempt attempt, DeploymentFailure failure) {
        return failure.getCause() != DeploymentFailure.Cause.REFUSED
                && failure.getCause() != DeploymentFailure.Cause.NO_BACKUP
                && survey.services().stream().filter(service -> Services.name(service).equals(failure.getService()))
                        .allMatch(failed -> attempts.of(failed).digest().equals(attempt.digest()));
    }

    /** A service gets one attempt in each window. */
    private void beginIfDue(UpdateGroup group) {
        Instant now = survey.now();
        List<Attempt> last = group.members().stream().map(member -> attempts.of(member.service())).toList();
        Optional<Attempt> interrupted = last.stream().filter(unsubmitted::contains).findFirst();
        boolean free = last.stream()
                .allMatch(attempt -> unsubmitted.contains(attempt) || !moving.contains(attempt.serviceId()));
        boolean due = interrupted.isPresent() || group.timing().window(now)
                .filter(start -> start.toEpochMilli() > attempts.of(group.initiator().service()).began()).isPresent();
        if (free && due && mayBegin(group, now)) {
            long began = interrupted.map(Attempt::began).orElseGet(() -> attempts.uniqueTime(now));
            unsubmitted.removeIf(attempt -> attempt.began() == began || last.contains(attempt));
            last.forEach(attempt -> moving.add(attempt.serviceId()));
            new ImageUpdate(client, attempts, group).begin(began);
        }
    }

    private boolean mayBegin(UpdateGroup group, Instant now) {
        return group.veto(attempts).isEmpty() && group.delay(now).isEmpty()
                && client.deployments().list(group.stack()).stream()
                        .noneMatch(other -> Turns.waitsFor(group, other, now))
                && group.members().stream().allMatch(member -> member.image().state().failures() == 0
                        && (survey.platforms().excludedBy(member.service()) || isHealthy(member.service())));
    }

    /** Only a healthy service is updated, so that a failure is the new image's. */
    private boolean isHealthy(Service service) {
        try (ConvergenceWatch watch = client.watchConvergence(service.getId())) {
            return watch.state().getState() == ServiceConvergence.State.CONVERGED;
        }
    }
}
