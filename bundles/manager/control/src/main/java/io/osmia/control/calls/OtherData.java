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
            for (Mount mount : next) {
                String other = NamedVolumes.normalized(mount.getSource());
                // The way back to its former data is open.
                if (NamedVolumes.normalized(mount.getTarget()).equals(NamedVolumes.normalized(former.getTarget()))
                        && ownCopies(view, stored, other).findAny().isEmpty()) {
                    return refusal(stored, mount, name);
                }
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
                        && former.stream().noneMatch(found.volume()::isHiddenBy)) {
                    return refusal(stored, mount, found.volume().name());
                }
            }
        }
        return Optional.empty();
    }

    private static Optional<Refusal> refusal(Service service, Mount next, String present) {
        return Optional.of(Refusal.precondition("service " + service.getSpec().getAnnotations().getName()
                + " has its data of "
                + next.getTarget() + " in " + present + ", and would start on " + next.getSource()
                + "; if that is meant, deploy with 'osmia stack deploy --allow-other-data', or remove the service first"));
    }

    private static Stream<Copy> ownCopies(View view, Service service, String name) {
        return new DataRecord(view, name).copies().stream()
                .filter(copy -> copy.isWritten()
                        && !new CopySlots(view, copy).of(service.getSpec().getAnnotations().getName()).isEmpty());
    }
}
