package io.osmia.settings;

import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.StringJoiner;

/** The spec of a service after {@code stack stop}. It asks for no tasks, and a label has the settings that it had before. */
public final class StoppedSpecs {

    private static final String REPLICAS = "replicas";

    /** Stops a global service. */
    private static final String NO_NODE = "node.id==stopped";

    /** The labels that would bring tasks back, or forbid their end. */
    private static final List<String> SET_ASIDE = List.of(ServiceSettings.AUTOSCALE.key(),
            ServiceSettings.AUTOSCALE_QUERY.key(), ServiceSettings.MIN_RUNNING.key(), ServiceSettings.SUSPENDED.key());

    private StoppedSpecs() {}

    /** A job without a schedule stays as it is, since any update would run it again. */
    public static ServiceSpec stopped(ServiceSpec present) {
        ServiceSpec running = started(present);
        ServiceSpec.Builder spec = running.toBuilder();
        StringJoiner saved = new StringJoiner("&").add(REPLICAS + "=" + running.getReplicated().getReplicas());
        for (String key : SET_ASIDE) {
            if (running.getAnnotations().getLabelsMap().get(key) instanceof String value) {
                saved.add(key + "=" + value.replace("%", "%25").replace("&", "%26"));
                spec.getAnnotationsBuilder().removeLabels(key);
            }
        }
        if (running.hasReplicated()) {
            spec.getReplicatedBuilder().setReplicas(0);
        } else if (running.hasGlobal()) {
            spec.getTaskBuilder().getPlacementBuilder().addConstraints(NO_NODE);
        } else if (Schedule.isPeriodic(running)) {
            ServiceSettings.SUSPENDED.set(spec, "true");
        } else {
            return present;
        }
        ServiceSettings.STOPPED.set(spec, saved.toString());
        return spec.build();
    }

    /** The inverse of {@link #stopped}. It keeps replicas that were set meanwhile, and skips malformed entries. */
    public static ServiceSpec started(ServiceSpec present) {
        if (!(ServiceSettings.STOPPED.find(present).orElse(null) instanceof String saved)) {
            return present;
        }
        ServiceSpec.Builder spec = present.toBuilder();
        ServiceSettings.STOPPED.set(spec, "");
        ServiceSettings.SUSPENDED.set(spec, "");
        List<String> constraints = new ArrayList<>(present.getTask().getPlacement().getConstraintsList());
        if (constraints.remove(NO_NODE)) {
            spec.getTaskBuilder().getPlacementBuilder().clearConstraints().addAllConstraints(constraints);
        }
        for (String entry : saved.split("&", -1)) {
            String[] pair = entry.split("=", 2);
            if (pair.length == 2 && SET_ASIDE.contains(pair[0])) {
                spec.getAnnotationsBuilder().putLabels(pair[0], pair[1].replace("%26", "&").replace("%25", "%"));
            } else if (entry.matches(REPLICAS + "=[0-9]{1,18}") && spec.hasReplicated()
                    && spec.getReplicated().getReplicas() == 0) {
                spec.getReplicatedBuilder().setReplicas(Long.parseLong(pair[1]));
            }
        }
        return spec.build();
    }
}
