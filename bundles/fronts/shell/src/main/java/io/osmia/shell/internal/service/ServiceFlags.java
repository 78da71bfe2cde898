package io.osmia.shell.internal.service;

import io.osmia.client.text.Numbers;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.LogDriverFlags;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.wire.swarmkit.Annotations;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.List;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The flags that create and update share (rule 10.3.3). A flag that is not given leaves the spec unchanged. */
final class ServiceFlags {

    /** Flags of SwarmKit or Docker that are not supported yet. */
    static final List<String> UNSUPPORTED = List.of("--npipe", "--credential-spec");

    /** Names the strategy that places the tasks. */
    private static final String STRATEGY_LABEL = "osmia.strategy";

    private static final Pattern STRATEGY_NAME = Pattern.compile("[a-z0-9-]{1,63}");

    @Option(names = "--name", paramLabel = "NAME", description = "Name of the service.")
    private @Nullable String name;

    @Option(names = "--replicas", paramLabel = "N", description = "How many replicas; for a job, how many completions. Default: 1.")
    private @Nullable String replicas;

    @Option(names = "--max-concurrent", paramLabel = "N", description = "How many tasks of a replicated job run at once. Default: as many as --replicas.")
    private @Nullable String maxConcurrent;

    @Mixin
    private final ContainerFlags container = new ContainerFlags();

    @Mixin
    private final CapabilityFlags capabilities = new CapabilityFlags();

    @Mixin
    private final KernelFlags kernel = new KernelFlags();

    @Mixin
    private final HealthFlags health = new HealthFlags();

    @Mixin
    private final MountFlags mounts = new MountFlags();

    @Mixin
    private final FileFlags files = new FileFlags();

    @Mixin
    private final LogDriverFlags log = new LogDriverFlags();

    @Mixin
    private final EndpointFlags endpoint = new EndpointFlags();

    @Mixin
    private final DnsFlags dns = new DnsFlags();

    @Mixin
    private final ResourceFlags resources = new ResourceFlags();

    @Mixin
    private final PlacementFlags placement = new PlacementFlags();

    @Mixin
    private final RestartFlags restart = new RestartFlags();

    @Mixin
    private final UpdateFlags update = new UpdateFlags();

    @Mixin
    private final RollbackFlags rollback = new RollbackFlags();

    @Mixin
    private final HostAccessFlags hostAccess = new HostAccessFlags();

    @Mixin
    private final RolloutFlags rollout = new RolloutFlags();

    @Mixin
    private final ScheduleFlags schedule = new ScheduleFlags();

    @Mixin
    private final AutoscaleFlags autoscale = new AutoscaleFlags();

    @Option(names = "--strategy", paramLabel = "NAME", description = "Strategy that places the tasks, such as spread or binpack (see osmia strategy ls). An empty NAME: the default of the cluster.")
    private @Nullable String strategy;

    /** @param words the image and its arguments */
    void take(List<String> words) {
        container.take(words);
    }

    boolean namesServiceAndImage() {
        return name != null && !name.isEmpty() && namesImage();
    }

    boolean namesSchedule() {
        return schedule.isGiven();
    }

    boolean namesImage() {
        return container.namesImage();
    }

    /**
     * Applies the given flags to the spec.
     *
     * @param session supplies the user's environment, and looks up networks, secrets and configs
     */
    void mergeInto(ServiceSpec.Builder spec, NodeConnection session) {
        try {
            mergeAnnotations(spec.getAnnotationsBuilder());
            mergeReplicas(spec);
            mergeMaxConcurrent(spec);
            requireNoUpdatesOfJobs(spec);
            container.mergeInto(spec, session);
            kernel.mergeInto(spec);
            capabilities.mergeInto(spec);
            health.mergeInto(spec);
            mounts.mergeInto(spec);
            resources.mergeInto(spec);
            hostAccess.mergeInto(spec.getTaskBuilder());
            placement.mergeInto(spec);
            restart.mergeInto(spec);
            update.mergeInto(spec);
            rollback.mergeInto(spec);
            rollout.mergeInto(spec.getAnnotationsBuilder());
            schedule.mergeInto(spec.getAnnotationsBuilder());
            autoscale.mergeInto(spec.getAnnotationsBuilder());
            log.mergeInto(
                    spec.getTask().getLogDriver(),
                    driver -> spec.getTaskBuilder().setLogDriver(driver),
                    () -> spec.getTaskBuilder().clearLogDriver());
            files.mergeInto(spec, session.client());
            endpoint.mergeInto(spec, session.client());
            dns.mergeInto(spec);
        } catch (IllegalArgumentException e) {
            throw Failure.usage(String.valueOf(e.getMessage()));
        }
    }

    private void mergeAnnotations(Annotations.Builder annotations) {
        if (name != null) {
            annotations.setName(name);
        }
        if (strategy != null) {
            mergeStrategy(annotations, strategy);
        }
    }

    /** The strategy need not be installed yet: the tasks wait for it. But no plugin can have an invalid name. */
    private static void mergeStrategy(Annotations.Builder annotations, String name) {
        if (name.isEmpty()) {
            annotations.removeLabels(STRATEGY_LABEL);
        } else if (STRATEGY_NAME.matcher(name).matches()) {
            annotations.putLabels(STRATEGY_LABEL, name);
        } else {
            throw Failure.usage("--strategy " + name
                    + " is not the name of a strategy: it has lower-case letters, digits and dashes, at most 63");
        }
    }

    private void mergeReplicas(ServiceSpec.Builder spec) {
        if (replicas == null) {
            return;
        }
        long count = Numbers.count("--replicas", replicas);
        if (spec.hasReplicated()) {
            spec.getReplicatedBuilder().setReplicas(count);
        } else if (spec.hasReplicatedJob()) {
            spec.getReplicatedJobBuilder().setTotalCompletions(count);
        } else {
            throw Failure.usage("--replicas can only be specified in --mode replicated or replicated-job");
        }
    }

    private void mergeMaxConcurrent(ServiceSpec.Builder spec) {
        if (maxConcurrent == null) {
            return;
        }
        if (!spec.hasReplicatedJob()) {
            throw Failure.usage("--max-concurrent can only be specified in --mode replicated-job");
        }
        long count = Numbers.count("--max-concurrent", maxConcurrent);
        if (count == 0) {
            throw Failure.usage("--max-concurrent 0 would never start a task; give 1 or more");
        }
        spec.getReplicatedJobBuilder().setMaxConcurrent(count);
    }

    private void requireNoUpdatesOfJobs(ServiceSpec.Builder spec) {
        if ((spec.hasReplicatedJob() || spec.hasGlobalJob()) && (update.isGiven() || rollback.isGiven())) {
            throw Failure
                    .usage("--update-* and --rollback-* are not for jobs: a change of a job runs it again as a whole");
        }
    }
}
