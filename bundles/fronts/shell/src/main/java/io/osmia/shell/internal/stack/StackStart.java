package io.osmia.shell.internal.stack;

import io.osmia.client.ConvergenceWait;
import io.osmia.model.TaskFacts;
import io.osmia.settings.Schedule;
import io.osmia.settings.ServiceSettings;
import io.osmia.settings.StoppedSpecs;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.shell.internal.service.progress.WaitOptions;
import io.osmia.stack.Stacks;
import io.osmia.settings.StartOrder;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import java.io.OutputStream;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stack start} and {@code stack restart}. */
@Command
final class StackStart extends SessionCommand {

    @Parameters(paramLabel = "NAME", arity = "0..*", description = "Services, by their names in the files. Default: all.")
    private List<String> keys = new ArrayList<>();

    @Mixin
    private final ProjectOptions.WithShortFile project = new ProjectOptions.WithShortFile();

    @Option(names = "--wait", description = "Also monitor the running tasks for the monitor period of updates.")
    private boolean watches;

    @Option(names = "--timeout", paramLabel = "TIME", converter = WaitOptions.Time.class, description = "How long to wait for the tasks. Default: 5m.")
    private Duration timeout = Duration.ofMinutes(5);

    private final boolean restarts;

    StackStart(NodeConnection session, boolean restarts) {
        super(session);
        this.restarts = restarts;
    }

    @Override
    protected void run() {
        StackPart part = new StackPart(session, project.stackToChange(session), keys);
        StackRun steps = new StackRun(session, part.stack());
        Map<String, Service> due = due(part, steps.services());
        UnaryOperator<ServiceSpec> withFiles = CurrentFiles.upload(steps, project, due.values());
        List<Service> started = new ArrayList<>();
        for (List<String> wave : StartOrder.waves(due.values().stream().map(Service::getSpec).toList())) {
            for (String name : wave) {
                started.add(session.client().services().update(name, spec -> withFiles.apply(started(spec))).service());
                steps.say("service " + name + (restarts ? " restarted" : " started"));
            }
        }
        StackWait.await(session, started, service -> {
            ConvergenceWait wait = session.client().waitFor(service).timeout(timeout);
            return watches ? wait : wait.stableFor(Duration.ZERO);
        }, watches ? session.err() : new PrintStream(OutputStream.nullOutputStream()), false);
    }

    /** The services that need new tasks, by name. */
    private Map<String, Service> due(StackPart part, List<Service> all) {
        List<String> named = part.services().stream().map(StackPart::name).toList();
        Collection<String> wanted =
                restarts ? named : StartOrder.withDependencies(named, all.stream().map(Service::getSpec).toList());
        Set<String> alive = new Stacks(session.client().linearizable()).tasks(part.stack()).stream()
                .filter(TaskFacts::isAlive).map(Task::getServiceId).collect(Collectors.toSet());
        Map<String, Service> due = new TreeMap<>();
        for (Service service : all) {
            ServiceSpec spec = service.getSpec();
            boolean idle =
                    Schedule.isPeriodic(spec) || (spec.hasReplicated() && spec.getReplicated().getReplicas() == 0);
            boolean needsTasks =
                    ServiceSettings.STOPPED.isSet(spec) || (!idle && (restarts || !alive.contains(service.getId())));
            if (needsTasks && wanted.contains(StackPart.name(service))) {
                due.put(StackPart.name(service), service);
            }
        }
        return due;
    }

    private static ServiceSpec started(ServiceSpec spec) {
        if (ServiceSettings.STOPPED.isSet(spec)) {
            return StoppedSpecs.started(spec);
        }
        ServiceSpec.Builder again = spec.toBuilder();
        again.getTaskBuilder().setForceUpdate(spec.getTask().getForceUpdate() + 1);
        return again.build();
    }
}
