package io.osmia.addon.git;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.osmia.addon.git.Followed.Answer;
import io.osmia.addon.git.Followed.Outage;
import io.osmia.client.plugin.ControllerContext;
import io.osmia.client.plugin.StackPlan;
import io.osmia.client.plugin.StackRequest;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** Brings one stack to a commit, or plans that. */
final class StackSync {

    private static final Set<Status.Code> REFUSALS =
            Set.of(Status.Code.PERMISSION_DENIED, Status.Code.INVALID_ARGUMENT);
    private static final int MOST_LINES = 200;

    private final ControllerContext context;
    private final Followed stack;
    private final boolean onlyPlans;

    StackSync(ControllerContext context, Followed stack) {
        this.context = context;
        this.stack = stack;
        this.onlyPlans = stack.request().isOpen() && stack.request().plan();
    }

    boolean isNeededFor(Commit commit) {
        return stack.request().isOpen() || (!stack.paused() && !stack.deployment().isDoneWith(commit.id()));
    }

    void run(Commit commit) {
        Deployment deployment = stack.deployment().writing(commit.id(), Instant.now());
        Map<String, String> variables = new HashMap<>();
        try {
            variables.putAll(Secrets.variables(context, stack.source().variables()));
            deploy(commit, deployment, variables);
        } catch (GitException e) {
            stop(deployment, e.isOfCommit(), Secrets.hidden(e.getMessage(), variables.values()));
        } catch (StatusRuntimeException e) {
            stop(deployment, REFUSALS.contains(e.getStatus().getCode()),
                    Secrets.hidden(String.valueOf(e.getMessage()), variables.values()));
        }
    }

    private void deploy(Commit commit, Deployment deployment, Map<String, String> variables) {
        Source source = stack.source();
        boolean retry = stack.request().isOpen() && stack.deployment().state() == Deployment.State.FAILED;
        ImplicitFiles files = new ImplicitFiles(commit.open());
        StackRequest request =
                new StackRequest(source.stack(), files, source.folder(), source.files(), variables,
                        source.prune(), source.teams(), Deployment.abbreviated(commit.id()),
                        Instant.ofEpochMilli(deployment.began()), retry);
        try (StackPlan plan = context.plan(request)) {
            if (!plan.refusals().isEmpty()) {
                throw new GitException(String.join("; ", plan.refusals()), true);
            }
            refuseRemovalsBy(files.lost(deployment.implicitFiles()), plan);
            Answer answer =
                    new Answer(request.version(), lines(plan.changes(), variables), lines(plan.warnings(), variables),
                            "");
            if (onlyPlans) {
                finish(deployment, answer);
            } else if (begin(deployment)) {
                plan.apply();
                finish(deployment.starting(plan, Fingerprints.stored(context.client(), source.stack()), files.used()),
                        answer);
            }
        }
    }

    private void refuseRemovalsBy(List<String> lostFiles, StackPlan plan) {
        if (lostFiles.isEmpty() || !stack.source().prune()) {
            return;
        }
        Set<String> dropped = new TreeSet<>(Fingerprints.stored(context.client(), stack.name()).keySet());
        dropped.removeAll(plan.services().keySet());
        if (!dropped.isEmpty()) {
            throw new GitException(lostFiles.getFirst() + " is missing or empty, and the stack would lose services;"
                    + " restore the file, or run 'osmia service rm " + String.join(" ", dropped)
                    + "' and 'osmia git sync " + stack.name() + "'", true);
        }
    }

    private static List<String> lines(List<String> lines, Map<String, String> variables) {
        Stream<String> rest = lines.size() > MOST_LINES ? Stream.of("and " + (lines.size() - MOST_LINES) + " more")
                : Stream.empty();
        return Stream
                .concat(lines.stream().limit(MOST_LINES).map(line -> Secrets.hidden(line, variables.values())), rest)
                .toList();
    }

    /** False if a user has paused or removed the stack while its commit was fetched. */
    private boolean begin(Deployment deployment) {
        update(stored -> stored.paused() && !stack.request().isOpen() ? stored : stored.with(deployment));
        return Followed.in(context.client()).find(stack.name()).filter(stored -> stored.deployment().equals(deployment))
                .isPresent();
    }

    private void stop(Deployment deployment, boolean refused, String reason) {
        if (refused) {
            finish(deployment.refused(reason),
                    Answer.failure("commit " + Deployment.abbreviated(deployment.commit()) + " is refused: " + reason));
        } else {
            postpone(reason);
        }
    }

    private void finish(Deployment result, Answer answer) {
        update(stored -> (onlyPlans ? stored : stored.with(result)).with(Outage.NONE).answering(stack.request(),
                answer));
    }

    /** Leaves the commit to the next poll. */
    void postpone(String reason) {
        update(stored -> stored.with(stored.outage().next(reason)).answering(stack.request(), Answer.failure(reason)));
    }

    void endOutage() {
        if (!stack.outage().equals(Outage.NONE)) {
            update(stored -> stored.with(Outage.NONE));
        }
    }

    private void update(UnaryOperator<Followed> change) {
        Followed.in(context.client()).update(stack.name(),
                stored -> stored.source().equals(stack.source()) ? change.apply(stored) : stored);
    }
}
