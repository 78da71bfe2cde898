package io.osmia.agent.internal.hosting;

import io.osmia.agent.ContainerRuntime;
import io.osmia.agent.TaskNetworks;
import io.osmia.api.executor.EngineSocket;
import io.osmia.api.executor.ExecutorException;
import io.osmia.wire.osmia.LocalData;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskSpec;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Finds the executor for containers among the installed ones. */
@Component
public final class InstalledRuntime implements ContainerRuntime {

    private static final Task ANY_CONTAINER = Task.newBuilder()
            .setSpec(TaskSpec.newBuilder().setContainer(ContainerSpec.newBuilder().setImage("image")))
            .build();

    private final TaskHost host;

    @Activate
    public InstalledRuntime(@Reference TaskHost host) {
        this.host = host;
    }

    @Override
    public Optional<Choice> executor() {
        return host.choice().forTask(ANY_CONTAINER).map(offer -> new Choice(offer.executor(), offer.description()));
    }

    @Override
    public Optional<Choice> executor(String kind) {
        return host.executors().ofKind(kind).map(offer -> new Choice(offer.executor(), offer.description()));
    }

    @Override
    public void mark(List<LocalData> records) throws IOException {
        Optional<ExecutorRegistry.Offer> offer = host.choice().forTask(ANY_CONTAINER)
                .or(() -> host.executors().offers().stream().filter(one -> !(one.executor() instanceof EngineSocket))
                        .findFirst());
        if (offer.isPresent()) {
            host.data().told(records, offer.get().installed());
        }
    }

    @Override
    public void afterEachStart(Runnable listener) {
        host.data().afterEachStart(listener);
    }

    @Override
    public String lack() {
        return host.choice().lack(ANY_CONTAINER);
    }

    @Override
    public boolean changing() {
        return host.executors().changing();
    }

    @Override
    public TaskNetworks networks(Task task) throws ExecutorException {
        return host.networks().get(task);
    }
}
