package io.osmia.shell.internal.service;

import io.grpc.StatusRuntimeException;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.LabelFlags;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.shell.internal.command.UnsupportedFlags;
import io.osmia.shell.internal.command.Warning;
import io.osmia.shell.internal.plan.PlanOptions;
import io.osmia.shell.internal.service.flags.ImageFlags;
import io.osmia.shell.internal.service.flags.ServiceFlags;
import io.osmia.shell.internal.service.progress.WaitOptions;
import io.osmia.shell.internal.text.AtTerminal;
import io.osmia.text.QuotedWords;
import io.osmia.wire.osmia.PlanChange;
import io.osmia.wire.swarmkit.CreateServiceRequest;
import io.osmia.wire.swarmkit.RestartPolicy;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

@Command(name = "create", description = "Create a service and print its id.", sortOptions = false, footer = {"",
    "Flags come before the image; everything after it is passed to the program.",
    "  osmia service create --name web -p 80:80 nginx",
    "A process of this machine:",
    "  osmia service create --name clock osmia/host sleep 60"})
final class ServiceCreate extends SessionCommand implements UnsupportedFlags {

    /** The values of {@code --mode}. */
    enum Mode {
        REPLICATED,
        GLOBAL,
        REPLICATED_JOB,
        GLOBAL_JOB;

        /** The spelling of the command line. */
        @Override
        public String toString() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    @Parameters(paramLabel = "IMAGE [COMMAND...]", arity = "0..*", hideParamSyntax = true, description = "The image and the arguments of the program; the same as --image and --args.")
    private List<String> words = new ArrayList<>();

    @Option(names = {"-q", "--quiet"}, description = "Do not show the progress of --wait.")
    private boolean quiet;

    @Option(names = "--mode", paramLabel = "MODE", description = "replicated: a number of replicas (default); global: one task on each node; replicated-job, global-job: the same with tasks that run until they have completed. With --schedule the default is replicated-job.")
    private @Nullable Mode given;

    @Option(names = {"-l", "--label"}, paramLabel = "KEY=VALUE", description = "Label of the service. Repeatable.")
    private List<String> labels = new ArrayList<>();

    @Mixin
    private final ServiceFlags flags = ServiceFlags.ofCreate();

    @Mixin
    private final ImageFlags imageFlags = new ImageFlags();

    @Mixin
    private final WaitOptions wait = new WaitOptions();

    @Mixin
    private final PlanOptions plan = new PlanOptions();

    private Predicate<String> isOwnFlag = _ -> false;
    private Supplier<List<String>> arguments = List::of;

    ServiceCreate(NodeConnection session) {
        super(session);
    }

    @Spec
    void stopAtTheImage(CommandSpec spec) {
        spec.parser().stopAtPositional(true);
        arguments = () -> spec.commandLine().getParseResult().expandedArgs();
        isOwnFlag = word -> word.startsWith("--") && spec.optionsMap().containsKey(word.split("=", 2)[0]);
    }

    @Override
    protected void run() throws Exception {
        wait.check();
        boolean planned = plan.isAsked(wait.isAsked());
        if (!words.isEmpty()) {
            takeWords();
        }
        if (!flags.namesService() || !flags.namesImage()) {
            throw Failure.usage("the service needs "
                    + (flags.namesImage() ? "a name" : flags.namesService() ? "an image" : "a name and an image")
                    + ": osmia service create --name NAME IMAGE");
        }
        ServiceSpec.Builder spec = ServiceSpec.newBuilder();
        Mode mode = given != null ? given : flags.namesSchedule() ? Mode.REPLICATED_JOB : Mode.REPLICATED;
        switch (mode) {
            case REPLICATED -> spec.getReplicatedBuilder().setReplicas(1);
            case GLOBAL -> spec.getGlobalBuilder();
            case REPLICATED_JOB -> spec.getReplicatedJobBuilder().setTotalCompletions(1);
            case GLOBAL_JOB -> spec.getGlobalJobBuilder();
        }
        spec.getTaskBuilder().getRestartBuilder().setCondition(RestartPolicy.RestartCondition.ANY);
        spec.getAnnotationsBuilder().putAllLabels(LabelFlags.parse(labels));
        flags.mergeInto(spec, session);
        flags.addSecretsOfVariables(spec, ServiceSpec.getDefaultInstance(), session);
        flags.checkLabels(spec.build(), ServiceSpec.getDefaultInstance(), session);
        if (mode == Mode.REPLICATED_JOB && spec.getReplicatedJob().getMaxConcurrent() == 0) {
            spec.getReplicatedJobBuilder().setMaxConcurrent(spec.getReplicatedJob().getTotalCompletions());
        }
        imageFlags.mergeInto(spec, "", true, session);
        if (planned) {
            CreateServiceRequest request = CreateServiceRequest.newBuilder().setSpec(spec).build();
            exitWith(plan.show(session, () -> List.of(PlanChange.newBuilder().setCreateService(request).build())));
            return;
        }
        Service created = create(spec.build());
        session.out().println(created.getId());
        session.out().flush();
        if (!wait.isAsked()) {
            MissingEngine.warn(session, created);
        }
        wait.await(session, created, false, quiet);
    }

    private void takeWords() {
        if (flags.namesImage()) {
            throw Failure.usage(
                    "'" + words.getFirst() + "' is unexpected after --image; to pass arguments to the program, write "
                            + words.stream().takeWhile(isOwnFlag.negate())
                                    .map(word -> "--args " + QuotedWords.quote(word))
                                    .collect(Collectors.joining(" ")));
        }
        List<String> typed = arguments.get();
        if (!typed.subList(0, typed.size() - words.size()).contains("--")) {
            words.stream().filter(isOwnFlag).findFirst().ifPresent(this::objectTo);
        }
        flags.take(words);
    }

    /** Scripts that pass such a word keep working. */
    private void objectTo(String flag) {
        String problem = flag.split("=", 2)[0]
                + " comes after the image, so it is an argument of the program; flags come before the image";
        if (AtTerminal.is(session.out()) || AtTerminal.is(session.err())) {
            throw Failure.usage(problem + ". If it is intended for the program, write -- before the image");
        }
        Warning.print(session, problem);
    }

    private Service create(ServiceSpec spec) {
        try {
            return session.control()
                    .createService(CreateServiceRequest.newBuilder().setSpec(spec).build())
                    .getService();
        } catch (StatusRuntimeException e) {
            throw Failure.ofCreate("service", spec.getAnnotations().getName(), e);
        }
    }

    @Override
    public List<String> unsupportedFlags() {
        return ServiceFlags.UNSUPPORTED;
    }
}
