package io.osmia.shell.internal.stack;

import io.grpc.Context;
import io.grpc.StatusRuntimeException;
import io.osmia.client.ConvergenceWait;
import io.osmia.client.OsmiaClient;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.service.progress.ServiceWait;
import io.osmia.shell.internal.text.Words;
import io.osmia.shell.process.ExitCode;
import io.osmia.text.VisibleText;
import io.osmia.wire.swarmkit.Service;
import java.io.PrintStream;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/** Waits for all services of a stack at once, so that the times for which their tasks are watched do not add up. */
final class StackWait {

    /** Each wait keeps a call open, and a manager limits the open calls of a caller. */
    static final int PARALLEL_WAITS = 128;

    /** The exit codes of failed waits. The first one that occurs is that of the command. */
    private static final List<Integer> CODES = List.of(ExitCode.NOT_UPDATED, ExitCode.REFUSED, ExitCode.TIMED_OUT);

    private record Failed(String service, int exitCode) {}

    private StackWait() {}

    /**
     * @param progress gets the state of each service; failures go to standard error
     * @param endsAtFirstFailure otherwise the services that depend on a failed one are awaited until the time runs out
     */
    static void await(NodeConnection session, List<Service> services, Function<Service, ConvergenceWait> waits,
            PrintStream progress, boolean endsAtFirstFailure) {
        List<Failed> failed;
        try (Context.CancellableContext calls = Context.current().withCancellation()) {
            failed = services.stream().gather(Gatherers.mapConcurrent(PARALLEL_WAITS, service -> {
                Optional<Failed> outcome = await(session, service, waits, progress, calls);
                if (outcome.isPresent() && endsAtFirstFailure) {
                    calls.close();
                }
                return outcome;
            })).flatMap(Optional::stream).toList();
        }
        int code = CODES.stream().filter(any -> failed.stream().anyMatch(one -> one.exitCode() == any)).findFirst()
                .orElse(ExitCode.REFUSED);
        String message = failed.size() + " of " + services.size() + " services did not converge: "
                + failed.stream().map(Failed::service).collect(Collectors.joining(", "));
        if (!failed.isEmpty()) {
            throw switch (code) {
                case ExitCode.NOT_UPDATED -> Failure.notUpdated(message);
                case ExitCode.TIMED_OUT -> Failure.timedOut(message);
                default -> Failure.refused(message);
            };
        }
    }

    private static Optional<Failed> await(NodeConnection session, Service service,
            Function<Service, ConvergenceWait> waits, PrintStream progress, Context calls) {
        String name = service.getSpec().getAnnotations().getName();
        try {
            session.client().retryingFor(OsmiaClient.RETRY_TIME).retry(() -> {
                calls.run(() -> ServiceWait.runNamed(session.client(), name, waits.apply(service), progress));
                return name;
            });
            return Optional.empty();
        } catch (StatusRuntimeException e) {
            if (calls.isCancelled()) {
                return Optional.empty();
            }
            throw e;
        } catch (Failure failure) {
            Words.print(session.err(), "osmia: ", VisibleText.message(failure.getMessage()));
            return Optional.of(new Failed(name, failure.exitCode()));
        }
    }
}
