package io.osmia.control.internal.rules;

import static io.osmia.settings.StagingLabels.CANARY;
import static io.osmia.settings.StagingLabels.KEEP_OLD;
import static io.osmia.settings.StagingLabels.ORDER;
import static io.osmia.settings.StagingLabels.PROMOTE;
import static io.osmia.settings.StagingLabels.PROMOTE_AFTER;
import io.osmia.orchestrator.JobIteration;
import io.osmia.settings.EndpointSpecs;
import io.osmia.settings.StagingLabels;
import io.osmia.store.By;
import io.osmia.store.NetworkUse;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.HostPorts;
import io.osmia.wire.swarmkit.Mount;
import io.osmia.wire.swarmkit.NetworkAttachmentConfig;
import io.osmia.wire.swarmkit.PortConfig;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Volume;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks the {@link StagingLabels} of a service, and the changes that a staged update can make (rule 3.16.1). */
public final class StagingRules {

    private static final String GROUP = "group:";

    private StagingRules() {}

    static Optional<Refusal> check(ServiceSpec spec) {
        return Refusal.first(
                () -> RolloutRules.label(spec, CANARY, _ -> canary(spec)),
                () -> RolloutRules.label(spec, ORDER, _ -> order(spec)),
                () -> RolloutRules.label(spec, PROMOTE_AFTER, _ -> time(spec, PROMOTE_AFTER).or(() -> unless(
                        StagingLabels.isStaged(spec), "only a canary or blue-green update is promoted; remove it"))),
                () -> RolloutRules.label(spec, KEEP_OLD, _ -> time(spec, KEEP_OLD).or(() -> unless(
                        StagingLabels.isBlueGreen(spec), "only a blue-green update keeps its old tasks; remove it"))),
                () -> RolloutRules.label(spec, PROMOTE,
                        _ -> Optional.of("only an update that waits for promotion takes this label, with the value "
                                + StagingLabels.NOW)));
    }

    private static Optional<String> canary(ServiceSpec spec) {
        return unless(StagingLabels.canaries(spec) > 0, "give a number of tasks, at least 1")
                .or(() -> unless(!JobIteration.isJob(spec), "a job cannot have canaries"))
                .or(() -> unless(!StagingLabels.isBlueGreen(spec),
                        "a blue-green update has no canaries; remove this label or " + ORDER))
                .or(() -> unless(!spec.hasGlobal() || HostPorts.of(spec.getEndpoint()).isEmpty(),
                        "the canary of a global service would need the host port of the old task on its node"));
    }

    private static Optional<String> order(ServiceSpec spec) {
        return unless(StagingLabels.isBlueGreen(spec), "the only value is " + StagingLabels.BLUE_GREEN)
                .or(() -> unless(!JobIteration.isJob(spec), "a job cannot have a blue-green update"))
                .or(() -> unless(
                        spec.getEndpoint().getPortsList().stream()
                                .noneMatch(port -> port.getPublishMode() == PortConfig.PublishMode.HOST),
                        "the traffic of a port in mode host cannot be moved; publish it in mode ingress"));
    }

    private static Optional<String> time(ServiceSpec spec, String key) {
        return unless(StagingLabels.time(spec, key).isPresent(), "give a time such as 10m");
    }

    private static Optional<String> unless(boolean valid, String problem) {
        return valid ? Optional.empty() : Optional.of(problem);
    }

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
     * Refuses a staged update of ports or networks: they belong to the service, so the old tasks would get the change
     * before the promotion.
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
        return StagingLabels.isBlueGreen(spec) ? ORDER : CANARY;
    }
}
