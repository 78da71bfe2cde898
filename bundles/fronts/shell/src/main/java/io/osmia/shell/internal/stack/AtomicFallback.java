package io.osmia.shell.internal.stack;

import io.grpc.StatusRuntimeException;
import io.osmia.shell.internal.command.Failure;
import io.osmia.stack.StackRollback;
import io.osmia.wire.osmia.Deployment;
import io.osmia.wire.osmia.StackRevision;
import io.osmia.wire.osmia.SubmitDeploymentRequest;
import java.util.List;
import java.util.Optional;

/** Does the work of {@code --atomic} in the command where the leader takes no deployment, as with older managers (rule 3.18.9). */
final class AtomicFallback {
    private final StackRollout rollout;
    private final StackRun steps;

    AtomicFallback(StackRollout rollout) {
        this.rollout = rollout;
        this.steps = rollout.steps();
    }

    /** The deployment if the leader has taken it. Otherwise this returns when the services are ready, or takes the changes back. */
    Optional<Deployment> submit(SubmitDeploymentRequest.Builder settings) {
        steps.history(); // refuses managers that keep none
        try {
            Optional<Deployment> submitted = rollout.submit(settings);
            if (submitted.isEmpty()) {
                rollout.awaitServices(true);
            }
            return submitted;
        } catch (Failure | StatusRuntimeException e) {
            if (steps.deployments().find(steps.name(), settings.getId()).isPresent()) {
                throw e;
            }
            throw takeBack(settings.getId(), e instanceof StatusRuntimeException call ? Failure.of(call) : (Failure) e);
        }
    }

    private Failure takeBack(String id, Failure cause) {
        StackRollback history = steps.retrying().retry(steps::history);
        List<Long> own = history.revisions().stream().filter(each -> each.getDeployment().equals(id))
                .map(StackRevision::getNumber).toList();
        if (!own.equals(List.of(history.current()))) {
            return own.isEmpty() ? cause : LeaderVerdict.notTakenBack(steps.name(), cause);
        }
        long revision = history.current() - 1;
        steps.warn(cause.getMessage() + "; taking the deployment back");
        steps.rollBack(steps.prepare(() -> history.to(revision, steps::warn)), revision);
        StackWait.await(steps.session(), steps.services(),
                service -> rollout.waits().waitFor(steps.session(), service).expectRollback(), rollout.progress(),
                false);
        return Failure.notUpdated("the deployment of stack " + steps.name() + " was taken back");
    }
}
