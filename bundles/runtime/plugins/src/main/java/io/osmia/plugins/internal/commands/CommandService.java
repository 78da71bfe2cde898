package io.osmia.plugins.internal.commands;

import com.google.common.util.concurrent.Uninterruptibles;
import io.grpc.BindableService;
import io.grpc.ManagedChannel;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.ServerCalls;
import io.grpc.stub.StreamObserver;
import io.osmia.client.plugin.Command;
import io.osmia.client.plugin.CommandException;
import io.osmia.client.plugin.Syntax;
import io.osmia.client.text.SyntaxMessages;
import io.osmia.pluginhost.Containment;
import io.osmia.pluginhost.InstalledPlugin;
import io.osmia.pluginhost.PluginFault;
import io.osmia.pluginhost.PluginHost;
import io.osmia.roles.ApiUser;
import io.osmia.roles.BuiltInCommands;
import io.osmia.roles.PluginConfiguration;
import io.osmia.text.ErrorText;
import io.osmia.transport.Caller;
import io.osmia.transport.Endpoints;
import io.osmia.transport.PacedSender;
import io.osmia.transport.memory.Unary;
import io.osmia.wire.osmia.CommandOutput;
import io.osmia.wire.osmia.CommandsGrpc;
import io.osmia.wire.osmia.ListCommandsResponse;
import io.osmia.wire.osmia.RunCommandRequest;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Serves {@code osmia.v1.Commands}. A command is disabled after several failures, and while several runs ignore their end. */
@Component(service = BindableService.class)
public final class CommandService implements BindableService {

    private static final Logger LOG = LoggerFactory.getLogger(CommandService.class);
    private static final Duration LONGEST_RUN = Duration.ofMinutes(10);
    private static final Duration TIME_TO_END = Duration.ofSeconds(5);

    private final PluginHost<Command> host;
    private final Endpoints endpoints;
    private final BuiltInCommands builtIn;
    private final PluginConfiguration configuration;
    private final FailedRuns failures = new FailedRuns();

    /** The threads that have not ended in time, each with the id of its plugin's service. */
    private final Map<Thread, Long> abandoned = new ConcurrentHashMap<>();

    @Activate
    public CommandService(BundleContext context, @Reference Endpoints endpoints, @Reference BuiltInCommands builtIn,
            @Reference PluginConfiguration configuration) {
        this.host = new PluginHost<>(context, Command.class, command -> command.syntax().name(), TIME_TO_END);
        this.endpoints = endpoints;
        this.builtIn = builtIn;
        this.configuration = configuration;
    }

    @Override
    public ServerServiceDefinition bindService() {
        return ServerServiceDefinition.builder(CommandsGrpc.getServiceDescriptor())
                .addMethod(CommandsGrpc.getListCommandsMethod(),
                        ServerCalls.asyncUnaryCall((_, answer) -> list(answer)))
                .addMethod(CommandsGrpc.getRunCommandMethod(), (call, headers) -> ServerCalls
                        .<RunCommandRequest, CommandOutput>asyncServerStreamingCall((request, answer) -> start(
                                call.getAttributes().get(Caller.USER), request,
                                (ServerCallStreamObserver<CommandOutput>) answer))
                        .startCall(call, headers))
                .build();
    }

    private void list(StreamObserver<ListCommandsResponse> answer) {
        ListCommandsResponse.Builder all = ListCommandsResponse.newBuilder();
        host.all().forEach(plugin -> syntax(plugin).map(SyntaxMessages::of).ifPresent(all::addCommands));
        Unary.answer(answer, all.build());
    }

    private Optional<Syntax> syntax(InstalledPlugin<Command> plugin) {
        try {
            return Optional.of(host.call(plugin, Command::syntax));
        } catch (PluginFault fault) {
            host.note(plugin, "command " + fault.getMessage());
            return Optional.empty();
        }
    }

    private void start(@Nullable ApiUser user, RunCommandRequest request,
            ServerCallStreamObserver<CommandOutput> answer) {
        if (user == null || Caller.current().forwarded()) {
            throw Status.PERMISSION_DENIED.withDescription("a command needs the control socket or a certificate")
                    .asRuntimeException();
        }
        List<String> words = List.of(request.getName().split(" ", -1));
        Supplier<RuntimeException> unknown = Status.NOT_FOUND.withDescription(
                "this manager has no command '" + request.getName() + "'; see 'osmia plugin ls'")::asRuntimeException;
        InstalledPlugin<Command> plugin = host.named(words.getFirst()).orElseThrow(unknown);
        Syntax command = syntax(plugin).orElseThrow(unknown);
        for (String word : words.subList(1, words.size())) {
            command = command.subcommands().stream().filter(one -> one.name().equals(word)).findFirst()
                    .orElseThrow(unknown);
        }
        FailedRuns.Key key = new FailedRuns.Key(plugin.serviceId(), request.getName(), Caller.current().nodeId());
        requireInUse(plugin, key);
        Syntax.Action action = command.action();
        String unit = Caller.current().role();
        PacedSender<CommandOutput> output = new PacedSender<>(answer);
        ManagedChannel channel = endpoints.openAs(user);
        FutureTask<Boolean> run = new FutureTask<>(() -> {
            action.run(new RemoteInvocation(request, channel, unit, builtIn, output));
            return true;
        });
        answer.setOnCancelHandler(() -> run.cancel(true));
        Thread.ofVirtual().name("command-watch").start(() -> {
            Thread thread = Thread.ofPlatform().daemon().name("command-" + plugin.name()).start(run);
            try {
                finish(plugin, key, run, output, answer);
            } finally {
                run.cancel(true);
                channel.shutdownNow();
            }
            awaitEnd(plugin, thread);
        });
    }

    private void requireInUse(InstalledPlugin<Command> plugin, FailedRuns.Key key) {
        if (Collections.frequency(abandoned.values(), plugin.serviceId()) >= Containment.MAX_FAULTS) {
            throw setAside(plugin, "earlier runs are still hanging;");
        }
        if (failures.isSetAside(key)) {
            throw setAside(plugin, "'" + key.command() + "' has failed " + Containment.MAX_FAULTS
                    + " times in a row for you; wait " + FailedRuns.MEMORY.toMinutes() + " minutes,");
        }
    }

    private static RuntimeException setAside(InstalledPlugin<Command> plugin, String why) {
        return Status.FAILED_PRECONDITION
                .withDescription(
                        "command " + plugin.label() + " is disabled: " + why + " update the plugin, or roll it back")
                .asRuntimeException();
    }

    /** Waits for the run, and ends the call with its result. */
    private void finish(InstalledPlugin<Command> plugin, FailedRuns.Key key, Future<?> run,
            PacedSender<CommandOutput> output,
            StreamObserver<CommandOutput> answer) {
        @Nullable Throwable thrown = null;
        try {
            run.get(LONGEST_RUN.toSeconds(), TimeUnit.SECONDS);
            host.note(plugin, "");
            failures.succeeded(key);
        } catch (ExecutionException e) {
            thrown = e.getCause();
        } catch (TimeoutException e) {
            thrown = new TimeoutException("it has run for " + LONGEST_RUN.toMinutes() + " minutes");
        } catch (CancellationException | InterruptedException userHasLeft) {
            return;
        } finally {
            output.gone();
        }
        if (thrown instanceof StatusRuntimeException refusal) {
            answer.onError(refusal);
            return;
        }
        if (thrown != null) {
            CommandException failure = thrown instanceof CommandException own ? own : fault(plugin, key, thrown);
            answer.onNext(CommandOutput.newBuilder().setFailure(CommandOutput.Failure.newBuilder()
                    .setMessage(ErrorText.shortened(String.valueOf(failure.getMessage())))
                    .setExitCode(failure.exitCode())).build());
        }
        answer.onCompleted();
    }

    /** Only the user gets the exception's message, because it may quote a secret argument. */
    private CommandException fault(InstalledPlugin<Command> plugin, FailedRuns.Key key, Throwable thrown) {
        failures.failed(key);
        String failed = "command " + plugin.label() + " failed: ";
        host.note(plugin, failed + thrown.getClass().getName());
        LOG.warn("{}{} at {}", failed, thrown.getClass().getName(),
                Stream.of(thrown.getStackTrace()).limit(8).toList());
        return new CommandException(failed + configuration.withoutSecrets(thrown.toString()));
    }

    private void awaitEnd(InstalledPlugin<Command> plugin, Thread thread) {
        Uninterruptibles.joinUninterruptibly(thread, TIME_TO_END);
        if (thread.isAlive()) {
            abandoned.put(thread, plugin.serviceId());
            host.note(plugin, "a run of command " + plugin.label() + " hangs");
            Uninterruptibles.joinUninterruptibly(thread);
            abandoned.remove(thread);
        }
    }

    @Deactivate
    void close() {
        host.close();
    }
}
