package io.osmia.shell.internal.stack;

import io.osmia.model.TaskFacts;
import io.osmia.settings.StoppedSpecs;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.shell.internal.service.progress.WaitOptions;
import io.osmia.settings.StartOrder;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "stop", description = "Stop services until 'stack start' or 'stack up', each before its dependencies.")
final class StackStop extends SessionCommand {

    @Parameters(paramLabel = "NAME", arity = "0..*", description = "Services, by their names in the files. Default: all.")
    private List<String> keys = new ArrayList<>();

    @Mixin
    private final ProjectOptions.WithShortFile project = new ProjectOptions.WithShortFile();

    @Option(names = "--timeout", paramLabel = "TIME", converter = WaitOptions.Time.class, description = "How long to wait. Default: 5m.")
    private Duration timeout = Duration.ofMinutes(5);

    StackStop(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() {
        StackPart part = new StackPart(session, project.stackToChange(session), keys);
        StackRun steps = new StackRun(session, part.stack());
        List<ServiceSpec> specs = part.services().stream().map(Service::getSpec).toList();
        Map<String, ServiceSpec> byName = new HashMap<>();
        specs.forEach(spec -> byName.put(spec.getAnnotations().getName(), spec));
        Instant end = session.now().plus(timeout);
        for (List<String> wave : StartOrder.waves(specs).reversed()) {
            List<String> stopping = new ArrayList<>();
            for (String name : wave) {
                ServiceSpec spec = Objects.requireNonNull(byName.get(name));
                if (!StoppedSpecs.stopped(spec).equals(spec)) {
                    session.client().services().update(name, StoppedSpecs::stopped);
                }
                if (spec.hasReplicated() || spec.hasGlobal()) {
                    stopping.add(name);
                } else if (session.client().services().handle(name).tasks().stream().anyMatch(TaskFacts::isAlive)) {
                    steps.warn("job " + name + " keeps running until it completes; 'osmia service rm " + name
                            + "' stops it");
                }
            }
            steps.awaitStop(stopping::contains, end);
            stopping.forEach(name -> steps.say("service " + name + " stopped"));
        }
    }
}
