package io.osmia.agent.internal.task;

import io.osmia.agent.internal.hosting.ExecutorCall;
import io.osmia.agent.internal.hosting.ExecutorRegistry;
import io.osmia.agent.internal.hosting.TaskHost;
import io.osmia.api.executor.Executor;
import io.osmia.api.executor.ExecutorDescription;
import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.ExecutorTask;
import io.osmia.api.executor.TaskValidator;
import io.osmia.model.ExecutorNeed;
import io.osmia.roles.ExecutorValidation;
import io.osmia.roles.PluginTrials;
import io.osmia.wire.swarmkit.Endpoint;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Answers what the executors of this node would do with a task, for submitted specs and for changes of plugins. */
public final class ExecutorQuestions implements ExecutorValidation, PluginTrials {
    private static final Logger LOG = LoggerFactory.getLogger(ExecutorQuestions.class);
    private static final Duration VALIDATION = Duration.ofSeconds(2);

    private final Worker worker;

    public ExecutorQuestions(Worker worker) {
        this.worker = worker;
    }

    @Override
    public boolean covers(Class<?> serviceType) {
        return serviceType == Executor.class;
    }

    @Override
    public Optional<PluginTrials.Trial> begin(long former) {
        return former < 0 ? Optional.empty() : ExecutorTrial.begin(worker, former);
    }

    @Override
    public Optional<ExecutorValidation.Refused> refusal(ServiceSpec spec) {
        TaskHost host = worker.context().host();
        ExecutorNeed need = ExecutorNeed.of(spec.getTask());
        for (ExecutorRegistry.Offer offer : host.executors().validators()) {
            ExecutorDescription description = offer.description();
            if (need.choose(List.of(host.choice().claims(description))).isPresent()
                    && reason(offer, spec) instanceof String why) {
                return Optional.of(new ExecutorValidation.Refused(description.kind(), description.version(), why));
            }
        }
        return Optional.empty();
    }

    private static @Nullable String reason(ExecutorRegistry.Offer offer, ServiceSpec spec) {
        Task task = Task.newBuilder().setSpec(spec.getTask()).setServiceAnnotations(spec.getAnnotations())
                .setLogDriver(spec.getTask().getLogDriver())
                .setEndpoint(Endpoint.newBuilder().setSpec(spec.getEndpoint())).build();
        try {
            Optional<String> reason = offer.installed().ask("validate", VALIDATION, () -> {
                ExecutorTask sample = TaskMapping.task(task, TaskMapping.container(task), "");
                try {
                    ((TaskValidator) offer.executor()).validate(sample);
                    return Optional.empty();
                } catch (IllegalArgumentException refused) {
                    return Optional.of(String.valueOf(refused.getMessage()));
                }
            });
            return Objects.requireNonNull(reason).orElse(null);
        } catch (ExecutorException e) {
            LOG.info("executor {} has not checked service {}, which is accepted: {}", offer.installed(),
                    spec.getAnnotations().getName(), ExecutorCall.text(e));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return null;
    }
}
