package io.osmia.addon.git;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.osmia.addon.git.Followed.Answer;
import io.osmia.addon.git.Followed.Notes;
import io.osmia.addon.git.Followed.Obstacle;
import io.osmia.addon.git.Followed.Outage;
import io.osmia.addon.git.Followed.Reading;
import io.osmia.client.plugin.ControllerContext;
import io.osmia.client.plugin.FileTree;
import io.osmia.client.plugin.StackPlan;
import io.osmia.client.plugin.StackRequest;
import io.osmia.wire.osmia.SubmitDeploymentRequest;
import io.osmia.wire.swarmkit.Service;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Brings one stack to a commit, or plans that. For one poll. */
public final class StackSync {

    private static final Set<Status.Code> REFUSALS =
            Set.of(Status.Code.PERMISSION_DENIED, Status.Code.INVALID_ARGUMENT);
    private static final int MOST_LINES = 200;
    private static final int MOST_NOTES = 20;
    private static final int MOST_LOST_READINGS = 2;

    private final ControllerContext context;
    private final Followed stack;
    private final InstantSource clock;
    private final boolean onlyPlans;
    private final Map<String, String> variables = new HashMap<>();
    private final List<String> warnings = new ArrayList<>();

    public StackSync(ControllerContext context, Followed stack, InstantSource clock) {
        this.clock = clock;
        this.context = context;
        this.stack = stack;
        this.onlyPlans = stack.request().isOpen() && stack.request().plan();
    }

    public boolean isNeededFor(Commit commit) {
        return stack.request().isOpen() || (!stack.paused() && !stack.deployment().isDoneWith(commit.id()));
    }

    /** Whether a leader has ended while it read this commit. */
    boolean suspects(Commit commit) {
        return stack.reading().attemptsAt(commit.id()) > 0;
    }

    public void run(Commit commit) {
        try {
            variables.putAll(Secrets.variables(context, stack.source().variables(), warnings::add));
            sync(commit);
        } catch (GitException e) {
            stop(commit, e.isOfCommit() ? Obstacle.COMMIT : Obstacle.SOURCE, e.getMessage());
        } catch (StatusRuntimeException e) {
            stop(commit, REFUSALS.contains(e.getStatus().getCode()) ? Obstacle.COMMIT : Obstacle.WAIT,
                    String.valueOf(e.getMessage()));
        }
    }

    /** Stores each attempt before it begins, so that a commit which ends the leader does not end each later one. */
    private void sync(Commit commit) {
        int lost = stack.reading().attemptsAt(commit.id());
        if (lost >= MOST_LOST_READINGS) {
            throw new GitException("the leader crashed twice while it read this commit; see its log, and make"
                    + " the stack smaller if it ran out of memory", true);
        }
        ImplicitFiles files = new ImplicitFiles(commit.open());
        update(stored -> stored.with(new Reading(commit.id(), lost + 1)));
        try {
            readAndDeploy(commit, files);
        } finally {
            update(stored -> stored.with(Reading.NONE));
        }
    }

    private void readAndDeploy(Commit commit, ImplicitFiles files) {
        StackRequest request = request(commit, files);
        String checksum = context.checksum(request).orElse("");
        if (!stack.request().isOpen() && !checksum.isEmpty() && checksum.equals(lastChecksum(commit))) {
            update(stored -> stored.with(stored.deployment().unchangedBy(commit.id(), files.used())).with(Outage.NONE));
            return;
        }
        commit.open(); // the plan has its own limit of reads
        try (StackPlan plan = context.plan(request)) {
            if (!plan.refusals().isEmpty()) {
                throw new GitException(String.join("; ", plan.refusals()), true);
            }
            refuseRemovalsBy(files.lost(stack.deployment().implicitFiles()), plan);
            refuseOtherData(plan);
            warnings.addAll(plan.warnings());
            if (onlyPlans) {
                finish(stored -> stored, answer(commit, plan, List.of()));
            } else if (runningJob(plan).orElse(null) instanceof String job) {
                postpone(Obstacle.WAIT, "the commit changes job " + job + ", which is still running; wait for the"
                        + " job, or run 'osmia git sync "
                        + stack.name() + "' to stop it and deploy now");
            } else {
                begin(commit, request.began(), plan)
                        .ifPresent(writing -> deploy(commit, writing, plan, files.used(), checksum));
            }
        }
    }

    /** Only the polls of an atomic stack wait. */
    private Optional<String> runningJob(StackPlan plan) {
        if (!stack.source().isAtomic(plan) || stack.request().isOpen()) {
            return Optional.empty();
        }
        return services().entrySet().stream().filter(service -> plan.changedServices().contains(service.getKey())
                && RunningJobs.holdsBack(context.client(), service.getValue(), clock.instant())).map(Map.Entry::getKey)
                .findFirst();
    }

    private StackRequest request(Commit commit, FileTree files) {
        Source source = stack.source();
        boolean retry = stack.request().isOpen() && stack.deployment().verdict().hasFailed();
        return new StackRequest(source.stack(), files, source.folder(), source.files(), variables, source.prune(),
                source.teams(), LastCommit.abbreviated(commit.id()),
                stack.deployment().beginning(commit.id(), clock.instant()), retry, true, source.dotEnv());
    }

    /**
     * Reads the last commit again if its record has no checksum. No migration can add one, because only the repository has the files.
     * Empty if the server does not send that commit.
     */
    private String lastChecksum(Commit head) {
        LastCommit last = stack.deployment();
        if (!last.checksum().isEmpty() || !last.isWritten()) {
            return last.checksum();
        }
        try {
            Commit former = head.other(last.commit());
            String checksum = context.checksum(request(former, former.open())).orElse("");
            update(stored -> stored.with(stored.deployment().withChecksum(checksum)));
            return checksum;
        } catch (GitException e) {
            return "";
        }
    }

    private boolean allowsOtherData() {
        return stack.request().isOpen() && stack.request().allowsOtherData();
    }

    private void refuseOtherData(StackPlan plan) {
        List<String> found = plan.dataChanges();
        if (found.isEmpty() || allowsOtherData()) {
            warnings.addAll(found);
            return;
        }
        boolean adds =
                stack.deployment().state() == LastCommit.State.NEW && stack.request().isOpen() && !stack.paused();
        throw new GitException(String.join("; ", lines(found, 2)) + "; to use the new volume or bind mount anyway, "
                + (adds ? "repeat 'osmia git add' with --allow-other-data"
                        : "run 'osmia git sync --allow-other-data " + stack.name() + "'"),
                true);
    }

    private void refuseRemovalsBy(List<String> lostFiles, StackPlan plan) {
        if (lostFiles.isEmpty() || !stack.source().prune()) {
            return;
        }
        Set<String> dropped = new TreeSet<>(services().keySet());
        dropped.removeAll(plan.services().keySet());
        if (!dropped.isEmpty()) {
            throw new GitException(lostFiles.getFirst() + " is missing or empty, and the stack would lose services;"
                    + " restore the file, or run 'osmia service rm " + String.join(" ", dropped)
                    + "' and 'osmia git sync " + stack.name() + "'", true);
        }
    }

    /** Empty if a user has paused or removed the stack while its commit was fetched. */
    private Optional<LastCommit> begin(Commit commit, Instant began, StackPlan plan) {
        Map<String, Service> services = services();
        update(stored -> stored.paused() && !stack.request().isOpen() ? stored
                : stored.with(Reading.NONE).with(
                        stored.deployment().writing(commit.id(), began, watched(stored.deployment(), plan, services))));
        return Followed.in(context.client()).find(stack.name()).map(Followed::deployment)
                .filter(last -> last.state() == LastCommit.State.WRITING && last.began() == began.toEpochMilli());
    }

    /** A commit that leaves a failing service as it is has not succeeded either, so that service stays watched. */
    private static Map<String, String> watched(LastCommit last, StackPlan plan, Map<String, Service> services) {
        Set<String> open = new HashSet<>(plan.changedServices());
        services.forEach((name, service) -> {
            if (last.watched().containsKey(name) && !CommitDeployments.hasRolledBack(service)) {
                open.add(name);
            }
        });
        Map<String, String> positions = new TreeMap<>(plan.services());
        positions.keySet().retainAll(open);
        return positions;
    }

    private void deploy(Commit commit, LastCommit writing, StackPlan plan, List<String> files, String checksum) {
        Verdict verdict = submit(writing, plan);
        Map<String, Service> declared = services();
        declared.keySet().retainAll(plan.services().keySet());
        LastCommit written = writing.written(Fingerprints.of(declared), files, checksum, verdict);
        Notes notes = new Notes(lines(warnings, MOST_NOTES), lines(plan.mounts(), MOST_NOTES));
        finish(stored -> stored.with(written).with(notes), answer(commit, plan, verdict.deployments()));
    }

    private Verdict submit(LastCommit writing, StackPlan plan) {
        Verdict former = writing.verdict();
        boolean interrupted = stack.deployment().state() == LastCommit.State.WRITING;
        if (plan.changes().isEmpty() && !interrupted && !former.hasFailed()) {
            return former;
        }
        Set<String> watched = new TreeSet<>(writing.watched().keySet());
        watched.retainAll(services().keySet());
        SubmitDeploymentRequest settings = CommitDeployments.settings(writing.commit())
                .setAtomic(stack.source().isAtomic(plan)).setAllowOtherData(allowsOtherData()).addAllWatched(watched)
                .addAllWarnings(lines(warnings, MOST_LINES))
                .build();
        CommitDeployments deployments = new CommitDeployments(context.client(), stack.name());
        return plan.deploy(settings).map(deployments::begunWith)
                .orElse(new Verdict(List.of(), writing.watched().isEmpty(), ""));
    }

    private Map<String, Service> services() {
        return Fingerprints.stored(context.client(), stack.name());
    }

    private Answer answer(Commit commit, StackPlan plan, List<String> deployments) {
        return new Answer(LastCommit.abbreviated(commit.id()), lines(plan.changes(), MOST_LINES),
                lines(warnings, MOST_LINES), "", lines(plan.mounts(), MOST_LINES), deployments, null);
    }

    /** The first lines, without the values of variables. */
    private List<String> lines(List<String> lines, int most) {
        Stream<String> rest =
                lines.size() > most ? Stream.of("and " + (lines.size() - most) + " more") : Stream.empty();
        return Stream.concat(lines.stream().limit(most).map(line -> Secrets.hidden(line, variables.values())), rest)
                .toList();
    }

    private void stop(Commit commit, Obstacle obstacle, String message) {
        String reason = Secrets.hidden(message, variables.values());
        if (obstacle == Obstacle.COMMIT) {
            finish(stored -> onlyPlans ? stored : stored.with(stored.deployment().refused(commit.id(), reason)),
                    Answer.failure(obstacle,
                            "commit " + LastCommit.abbreviated(commit.id()) + " is refused: " + reason));
        } else {
            postpone(obstacle, reason);
        }
    }

    private void finish(UnaryOperator<Followed> result, Answer answer) {
        update(stored -> result.apply(stored).with(Outage.NONE).with(Reading.NONE).answering(stack.request(), answer));
    }

    /** Leaves the commit to the next poll. */
    void postpone(String reason) {
        postpone(Obstacle.SOURCE, reason);
    }

    private void postpone(Obstacle obstacle, String reason) {
        update(stored -> stored.with(stored.outage().next(reason)).answering(stack.request(),
                Answer.failure(obstacle, reason)));
    }

    public void endOutage() {
        if (!stack.outage().equals(Outage.NONE)) {
            update(stored -> stored.with(Outage.NONE));
        }
    }

    private void update(UnaryOperator<Followed> change) {
        Followed.in(context.client()).update(stack.name(),
                stored -> stored.source().equals(stack.source()) ? change.apply(stored) : stored);
    }
}
