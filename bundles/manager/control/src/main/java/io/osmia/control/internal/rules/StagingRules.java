package io.osmia.control.internal.rules;

import io.osmia.control.Refusal;
import io.osmia.settings.EndpointSpecs;
import io.osmia.settings.ServiceSettings;
import io.osmia.settings.StagingLabels;
import io.osmia.store.By;
import io.osmia.store.NetworkUse;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.swarmkit.Mount;
import io.osmia.wire.swarmkit.NetworkAttachmentConfig;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Volume;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks the changes that a staged update can make (rule 3.16.1). */
public final class StagingRules {

    private static final String GROUP = "group:";

    private StagingRules() {}

    /** Refuses a cluster volume that an old and a new task cannot use together. */
    public static Optional<Refusal> volumes(View view, ServiceSpec spec) {
        return spec.getTask().getContainer().getMountsList().stream()
                .filter(mount -> mount.getType() == Mount.Type.CLUSTER && StagingLabels.isStaged(spec))
                .flatMap(mount -> volumes(view, mount.getSource()).filter(volume -> !isShared(volume, mount)))
                .findFirst()
                .map(volume -> Refusal.invalid("volume " + volume.getSpec().getAnnotations().getName()
                        + " allows only one writer, but " + kind(spec) + " runs old and new tasks together; remove the"
                        + " label " + label(spec)));
    }

    private static Stream<Volume> volumes(View view, String source) {
        return view.find(Table.VOLUMES, By.ALL).stream().filter(volume -> source.startsWith(GROUP)
                ? source.equals(GROUP + volume.getSpec().getGroup())
                : source.equalsIgnoreCase(volume.getSpec().getAnnotations().getName()));
    }

    private static boolean isShared(Volume volume, Mount mount) {
        return switch (volume.getSpec().getAccessMode().getSharing()) {
            case ALL, READ_ONLY -> true;
            case ONE_WRITER -> mount.getReadonly();
            case NONE, UNRECOGNIZED -> false;
        };
    }

    /**
     * Refuses a staged update of ports or networks: the two sets are told apart by their task specs alone, and nodes
     * of the previous release give all tasks the ports of the service.
     */
    public static Optional<Refusal> change(ServiceSpec old, ServiceSpec spec) {
        boolean same = EndpointSpecs.sameForTasks(old, spec) && targets(spec).containsAll(targets(old));
        return Refusal.when(!same, kind(spec) + " cannot change the ports or the endpoint mode of service "
                + spec.getAnnotations().getName() + ", or remove a network, because the old tasks use them; make this"
                + " change without the label " + label(spec));
    }

    private static List<String> targets(ServiceSpec spec) {
        return NetworkUse.named(spec).stream().map(NetworkAttachmentConfig::getTarget).toList();
    }

    private static String kind(ServiceSpec spec) {
        return StagingLabels.isBlueGreen(spec) ? "a blue-green update" : "a canary update";
    }

    private static String label(ServiceSpec spec) {
        return StagingLabels.isBlueGreen(spec) ? ServiceSettings.ORDER.key() : ServiceSettings.CANARY.key();
    }
}
