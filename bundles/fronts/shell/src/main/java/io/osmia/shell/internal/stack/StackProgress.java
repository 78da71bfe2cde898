package io.osmia.shell.internal.stack;

import io.grpc.Context;
import io.grpc.StatusRuntimeException;
import io.osmia.client.ConvergenceWait;
import io.osmia.client.ConvergenceWatch;
import io.osmia.client.OsmiaClient;
import io.osmia.shell.internal.service.progress.FailedOutput;
import io.osmia.shell.internal.service.progress.ServiceWait;
import io.osmia.text.VisibleText;
import io.osmia.wire.osmia.Deployment;
import io.osmia.wire.osmia.DeploymentFailure;
import io.osmia.wire.osmia.ServiceConvergence;
import io.osmia.wire.swarmkit.Service;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Prints the progress of services, and the reasons for which their deployment waits, until it is closed. It judges nothing. */
final class StackProgress implements AutoCloseable {
    private final StackRun steps;
    private final PrintStream out;
    private final Context.CancellableContext calls = Context.current().withCancellation();
    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Map<String, FailedOutput> outputs = new ConcurrentHashMap<>();
    private String lastReason = "";

    StackProgress(StackRun steps, List<Service> services, PrintStream out, boolean isRollback) {
        this.steps = steps;
        this.out = out;
        services.stream().limit(StackWait.PARALLEL_WAITS)
                .forEach(service -> threads.execute(calls.wrap(() -> follow(service, isRollback))));
    }

    private void follow(Service service, boolean isRollback) {
        OsmiaClient client = steps.retrying();
        ConvergenceWait times = client.waitFor(service);
        Consumer<ServiceConvergence> printer =
                ServiceWait.printer(StackPart.name(service), isRollback ? times.expectRollback() : times, out,
                        output(StackPart.name(service)));
        try {
            client.retry(() -> {
                try (ConvergenceWatch watch = client.watchConvergence(service.getId())) {
                    while (true) {
                        printer.accept(watch.state());
                        watch.next(OsmiaClient.CALL_TIMEOUT);
                    }
                }
            });
        } catch (StatusRuntimeException e) {
            // The verdict has come, or the service was removed. The wait for the verdict reports a lost manager.
        }
    }

    private FailedOutput output(String service) {
        return outputs.computeIfAbsent(service, _ -> new FailedOutput(steps.session().client(), out));
    }

    /** Prints the lines that the leader has kept, unless the progress had them. */
    void showOutput(DeploymentFailure failure) {
        output(failure.getService()).print(failure.getService(), failure.getOutputList());
    }

    Deployment await(Deployment deployment, Predicate<Deployment> enough) {
        return steps.deployments().await(deployment, state -> {
            boolean isEnough = state.hasEnded() || enough.test(state);
            showReason(isEnough ? "" : state.getReason());
            return isEnough;
        });
    }

    /** Empty after the limit. */
    Optional<Deployment> awaitEnd(Deployment deployment, Duration limit) {
        CompletableFuture.delayedExecutor(limit.toMillis(), TimeUnit.MILLISECONDS).execute(calls::close);
        Context outer = calls.attach();
        try {
            return Optional.of(await(deployment, Deployment::hasEnded));
        } catch (StatusRuntimeException e) {
            if (calls.isCancelled() && !outer.isCancelled()) {
                return Optional.empty();
            }
            throw e;
        } finally {
            calls.detach(outer);
        }
    }

    private void showReason(String reason) {
        if (!reason.isEmpty() && !reason.equals(lastReason)) {
            lastReason = reason;
            out.println(VisibleText.message(reason));
            out.flush();
        }
    }

    @Override
    public void close() {
        calls.close();
        threads.close();
    }
}
