package io.osmia.settings;

import io.osmia.wire.swarmkit.HealthConfig;
import io.osmia.wire.swarmkit.Mount;
import io.osmia.wire.swarmkit.RestartPolicy;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.TaskSpec;
import java.util.List;
import java.util.regex.Pattern;

/** The jobs of {@code stack run}. They have the label of their stack, but are no part of its deployments or its history. */
public final class OneOffJobs {

    /** Valid for a job, but they would give it the traffic of its service, or run it again. */
    private static final Pattern OF_THE_SERVICE = Pattern
            .compile("traefik\\.|caddy|osmia\\.(route|port-addresses|schedule|auto-update|stack\\.stopped)");

    private OneOffJobs() {}

    public static boolean is(TaskSpec task) {
        return task.getContainer().containsLabels(ServiceSettings.ONE_OFF.key());
    }

    /** A job that runs the service's container once, without its ports, aliases and health check. */
    public static ServiceSpec.Builder of(ServiceSpec service, String name) {
        ServiceSpec.Builder job = StoppedSpecs.started(service).toBuilder().clearEndpoint().clearUpdate()
                .clearRollback();
        job.getAnnotationsBuilder().setName(name);
        job.getReplicatedJobBuilder().setTotalCompletions(1).setMaxConcurrent(1);
        TaskSpec.Builder task = job.getTaskBuilder()
                .setRestart(RestartPolicy.newBuilder().setCondition(RestartPolicy.RestartCondition.NONE));
        task.getNetworksBuilderList().forEach(network -> network.clearAliases().clearAddresses());
        task.getContainerBuilder().setHealthcheck(HealthConfig.newBuilder().addTest("NONE"));
        for (Mount.Builder mount : task.getContainerBuilder().getMountsBuilderList()) {
            // The volume of a slot stands for an anonymous one, which Compose does not share either.
            if (mount.getType() == Mount.Type.VOLUME
                    && (mount.getSource().contains(".Task.Slot") || NamedVolumes.isAnonymous(mount.getSource()))) {
                mount.clearSource();
            }
        }
        for (String key : List.copyOf(job.getAnnotations().getLabelsMap().keySet())) {
            if (OF_THE_SERVICE.matcher(key).lookingAt()) {
                job.getAnnotationsBuilder().removeLabels(key);
            }
        }
        for (Setting<?> setting : ServiceSettings.TABLE.expanded(service)) {
            if (setting.problem(job.build()).isPresent()) {
                setting.set(job, "");
            }
        }
        ServiceSettings.ONE_OFF.set(job, "true");
        return job;
    }
}
