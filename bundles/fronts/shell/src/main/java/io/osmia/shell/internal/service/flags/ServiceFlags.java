package io.osmia.shell.internal.service.flags;

import io.osmia.client.text.Numbers;
import io.osmia.settings.ServiceSettings;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.LogDriverFlags;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.Warning;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The flags that create and update share (rule 10.3.3). A flag that is not given leaves the spec unchanged. */
public final class ServiceFlags {

    /** Flags of SwarmKit or Docker that are not supported yet. */
    public static final List<String> UNSUPPORTED = List.of("--npipe", "--credential-spec");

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
    private final ListFlags lists;

    @Mixin
    private final SecretVariableFlags variables = new SecretVariableFlags();

    @Mixin
    private final LogDriverFlags log = new LogDriverFlags();

    @Mixin
    private final EndpointFlags endpoint = new EndpointFlags();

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
    private final DeviceFlags devices = new DeviceFlags();

    @Mixin
    private final SettingFlags settings = new SettingFlags(ServiceSettings.TABLE);

    private ServiceFlags(ListFlags lists) {
        this.lists = lists;
    }

    public static ServiceFlags ofCreate() {
        return new ServiceFlags(new ListFlags(false));
    }

    /** Also has the flags that add and remove single entries of lists. */
    public static ServiceFlags ofUpdate() {
        return new ServiceFlags(new ListFlags(true));
    }

    /** @param words the image and its arguments */
    public void take(List<String> words) {
        container.take(words);
    }

    public boolean namesService() {
        return name != null && !name.isEmpty();
    }

    public boolean namesSchedule() {
        return !settings.given(ServiceSettings.SCHEDULE).orElse("").isEmpty();
    }

    public boolean namesImage() {
        return container.namesImage();
    }

    /**
     * Applies the given flags to the spec.
     *
     * @param session supplies the user's environment, and looks up networks, secrets and configs
     */
    public void mergeInto(ServiceSpec.Builder spec, NodeConnection session) {
        try {
            if (name != null) {
                spec.getAnnotationsBuilder().setName(name);
            }
            mergeReplicas(spec);
            mergeMaxConcurrent(spec);
            requireNoUpdatesOfJobs(spec);
            container.mergeInto(spec);
            kernel.mergeInto(spec);
            capabilities.mergeInto(spec);
            health.mergeInto(spec);
            resources.mergeInto(spec);
            placement.mergeInto(spec);
            restart.mergeInto(spec);
            boolean hadUpdateConfig = spec.hasUpdate();
            update.mergeInto(spec);
            rollback.mergeInto(spec);
            lists.replace(spec, session);
            devices.mergeInto(spec);
            settings.mergeInto(spec);
            update.keepOrder(spec, hadUpdateConfig);
            log.mergeInto(
                    spec.getTask().getLogDriver(),
                    driver -> spec.getTaskBuilder().setLogDriver(driver),
                    () -> spec.getTaskBuilder().clearLogDriver());
            variables.mergeInto(spec, session.client());
            endpoint.mergeInto(spec);
            lists.edit(spec, session);
        } catch (IllegalArgumentException e) {
            throw Failure.usage(String.valueOf(e.getMessage()));
        }
    }

    /** Gives the finished spec the secrets that its new variables name. */
    public void addSecretsOfVariables(ServiceSpec.Builder spec, ServiceSpec stored, NodeConnection session) {
        try {
            SecretVariableFlags.addSecretsOfVariables(spec, stored, session.client());
        } catch (IllegalArgumentException e) {
            throw Failure.usage(String.valueOf(e.getMessage()));
        }
    }

    /** Names the mistyped labels of the finished spec. */
    public void checkLabels(ServiceSpec spec, ServiceSpec stored, NodeConnection session) {
        settings.checkLabels(spec, stored, text -> Warning.print(session, text));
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
                    .usage("--update-* and --rollback-* do not apply to jobs: an update runs the whole job again");
        }
    }
}
