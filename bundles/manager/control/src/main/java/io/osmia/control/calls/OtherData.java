package io.osmia.control.calls;

import io.osmia.control.Refusal;
import io.osmia.model.Ownership;
import io.osmia.settings.NamedVolumes;
import io.osmia.settings.VolumePolicy;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.volumerecords.Copy;
import io.osmia.volumerecords.CopySlots;
import io.osmia.volumerecords.DataRecord;
import io.osmia.volumerecords.DataUse;
import io.osmia.volumerecords.ImageVolumes;
import io.osmia.wire.DeploymentId;
import io.osmia.wire.swarmkit.Mount;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.UpdateServiceRequest;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Refuses an update after which the service of a stack would start on other data, as when {@code docker stack deploy} reads a file with
 * a renamed volume. Osmia's own deployments have asked the user before they write (rule 4.9.21).
 */
public final class OtherData {

    private OtherData() {}

    public static Optional<Refusal> check(StoreAccess access, UpdateServiceRequest request) {
        if (!DeploymentId.current().isEmpty() || request.getRollback() != UpdateServiceRequest.Rollback.NONE
                || !(access.view().get(Table.SERVICES, request.getServiceId()) instanceof Service stored)
                || Ownership.stack(stored.getSpec().getAnnotations()).isEmpty()) {
            return Optional.empty();
        }
        View view = access.store().view();
        ServiceSpec spec = request.getSpec();
        return VolumePolicy.of(spec, () -> view.find(Table.CLUSTERS, By.ALL)) == VolumePolicy.DISPOSABLE
                ? Optional.empty()
                : checkMounts(view, stored, spec).or(() -> checkImage(view, stored, spec));
    }

    private static Optional<Refusal> checkMounts(View view, Service stored, ServiceSpec spec) {
        DataUse before = DataUse.of(view, stored, 1);
        List<Mount> next = NamedVolumes.mounts(before.task().toBuilder().setSpec(spec.getTask()).build(), true);
        for (Mount former : NamedVolumes.mounts(before.task(), true)) {
            String name = NamedVolumes.normalized(former.getSource());
            if (!before.written().contains(name) || NamedVolumes.names(next.stream()).contains(name)
                    || ownCopies(view, stored, name).noneMatch(copy -> before.keeps(view, copy))) {
                continue;
            }
            Optional<Mount> other = spec.getTask().getContainer().getMountsList().stream()
                    .filter(mount -> !mount.getSource().isEmpty()
                            && NamedVolumes.normalized(mount.getTarget())
                                    .equals(NamedVolumes.normalized(former.getTarget())))
                    .findFirst();
            if (other.filter(mount -> isFormerData(view, stored, mount)).isEmpty()) {
                return refusal(stored, former, name,
                        other.map(mount -> "on " + mount.getSource()).orElse("without them"));
            }
        }
        return Optional.empty();
    }

    /** A new mount may also hide the files in a volume of the image. */
    private static Optional<Refusal> checkImage(View view, Service stored, ServiceSpec spec) {
        List<Mount> former = stored.getSpec().getTask().getContainer().getMountsList();
        for (ImageVolumes.Found found : ImageVolumes.of(view, stored.getSpec().getAnnotations().getName())) {
            for (Mount mount : spec.getTask().getContainer().getMountsList()) {
                if (found.hasFiles() && found.volume().isHiddenBy(mount) && !mount.getSource().isEmpty()
                        && former.stream().noneMatch(found.volume()::isHiddenBy)
                        && !isFormerData(view, stored, mount)) {
                    return refusal(stored, mount, found.volume().name(),
                            "on " + mount.getSource() + " (to keep them, mount that volume by its name)");
                }
            }
        }
        return Optional.empty();
    }

    /** The way back to its former data is open. */
    private static boolean isFormerData(View view, Service service, Mount mount) {
        return NamedVolumes.names(Stream.of(mount)).stream()
                .anyMatch(name -> ownCopies(view, service, name.replace("{{.Task.Slot}}", "1")).findAny().isPresent());
    }

    private static Optional<Refusal> refusal(Service service, Mount at, String present, String start) {
        return Optional.of(Refusal.precondition("service " + service.getSpec().getAnnotations().getName()
                + " has its data of "
                + at.getTarget() + " in " + present + ", and would start " + start
                + "; if that is meant, deploy with 'osmia stack deploy --allow-other-data', or remove the service first"));
    }

    private static Stream<Copy> ownCopies(View view, Service service, String name) {
        return new DataRecord(view, name).copies().stream()
                .filter(copy -> copy.isWritten()
                        && !new CopySlots(view, copy).of(service.getSpec().getAnnotations().getName()).isEmpty());
    }
}
