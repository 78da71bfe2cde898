package io.osmia.control.calls;

import io.osmia.control.Refusal;
import io.osmia.model.ImageReference;
import io.osmia.model.Ownership;
import io.osmia.settings.ImageVolume;
import io.osmia.settings.NamedVolumes;
import io.osmia.settings.ServiceSettings;
import io.osmia.settings.VolumePolicy;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.volumerecords.CopySlots;
import io.osmia.volumerecords.DataRecord;
import io.osmia.volumerecords.DataSlots;
import io.osmia.volumerecords.DataUse;
import io.osmia.volumerecords.ImageVolumes;
import io.osmia.wire.DeploymentId;
import io.osmia.wire.osmia.LocalData;
import io.osmia.wire.osmia.OtherDataFinding;
import io.osmia.wire.osmia.ServiceWrite;
import io.osmia.wire.swarmkit.Mount;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.UpdateServiceRequest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds the changes after which a service would start on other data than it has now (rule 4.9.21). */
public final class OtherData {

    private static final String KEEP = " (to keep them, give the file's volume that name)";

    private final View view;
    private final List<ServiceWrite> writes;
    private final Function<String, Optional<Service>> services;

    /** @param writes the changes that are made together */
    public OtherData(StoreAccess access, List<ServiceWrite> writes) {
        View visible = access.view();
        this.view = access.store().view();
        this.writes = writes;
        this.services = name -> visible.find(Table.SERVICES, By.name(name)).stream().findFirst();
    }

    /** Checks a single update, such as those of {@code docker stack deploy}. */
    public static Optional<Refusal> check(StoreAccess access, UpdateServiceRequest request) {
        if (!DeploymentId.current().isEmpty()
                || !(access.view().get(Table.SERVICES, request.getServiceId()) instanceof Service stored)
                || Ownership.stack(stored.getSpec().getAnnotations()).isEmpty()) {
            return Optional.empty();
        }
        ServiceWrite write = ServiceWrite.newBuilder().setBefore(stored.getSpec()).setAfter(request.getSpec())
                .setRollback(request.getRollback() != UpdateServiceRequest.Rollback.NONE).build();
        return new OtherData(access, List.of(write))
                .refusal("deploy with 'osmia stack deploy --allow-other-data', or remove the service first");
    }

    /** @param consent how the caller allows the change */
    public Optional<Refusal> refusal(String consent) {
        return find().stream().findFirst()
                .map(finding -> Refusal.precondition(finding.getText() + "; if that is intended, " + consent));
    }

    public List<OtherDataFinding> find() {
        List<OtherDataFinding> findings = new ArrayList<>();
        for (ServiceWrite write : writes) {
            if (!write.hasAfter() || write.getRollback() || policy(write.getAfter()) == VolumePolicy.DISPOSABLE) {
                continue;
            }
            if (write.hasBefore()) {
                stored(write).ifPresent(service -> findings.addAll(ofUpdate(service, write.getAfter())));
            } else {
                removedWithImageOf(write.getAfter())
                        .forEach(service -> findings.addAll(ofRenaming(service, write.getAfter())));
            }
        }
        return findings;
    }

    private List<OtherDataFinding> ofUpdate(Service stored, ServiceSpec spec) {
        List<OtherDataFinding> findings = new ArrayList<>();
        for (Mount former : data(stored.getSpec())) {
            substitute(former, spec).or(() -> afterDropping(stored, former, spec))
                    .ifPresent(start -> findings.add(finding(spec, former.getTarget(), former.getSource(), start)));
        }
        for (Mount mount : mounts(spec).filter(mount -> !mount.getSource().isEmpty()).toList()) {
            volumesOfImage(stored).filter(volume -> volume.isHiddenBy(mount) && !hasFiles(stored, mount)).findFirst()
                    .ifPresent(volume -> findings
                            .add(finding(spec, mount.getTarget(), volume.name(), "on " + mount.getSource() + KEEP)));
        }
        return findings;
    }

    /** A new service counts as renamed if the changes remove one with the same image. */
    private List<OtherDataFinding> ofRenaming(Service removed, ServiceSpec spec) {
        List<OtherDataFinding> findings = new ArrayList<>();
        List<Mount> data = data(removed.getSpec());
        for (Mount former : data.stream().allMatch(this::isStillMounted) ? List.<Mount>of() : data) {
            substitute(former, spec)
                    .ifPresent(start -> findings.add(finding(spec, former.getTarget(), former.getSource(), start)));
        }
        volumesOfImage(removed)
                .filter(volume -> mounts(spec)
                        .noneMatch(mount -> List.of(volume.name(), volume.template()).contains(mount.getSource())))
                .findFirst().ifPresent(volume -> findings
                        .add(finding(spec, volume.path().orElse("its image"), volume.name(), "without them" + KEEP)));
        return findings;
    }

    /** How the service would start, if another source takes the target of the mount. */
    private static Optional<String> substitute(Mount former, ServiceSpec spec) {
        return mounts(spec).filter(mount -> target(mount).equals(target(former)) && !mount.getSource().isEmpty()
                && !sameSource(mount, former)).findFirst().map(mount -> "on " + mount.getSource());
    }

    /** Empty if the service keeps the source, perhaps at another target, or if nothing shows that it needs the files. */
    private Optional<String> afterDropping(Service stored, Mount former, ServiceSpec spec) {
        if (mounts(spec).anyMatch(mount -> sameSource(mount, former))) {
            return Optional.empty();
        }
        if (ServiceSettings.BACKUP.isSet(stored.getSpec()) && NamedVolumes.outlivesTask(former, true)) {
            return Optional.of("without them, although they have backups");
        }
        return mounts(spec).filter(mount -> overlap(mount, former) && mounts(stored.getSpec()).noneMatch(mount::equals))
                .findFirst().map(mount -> "on " + (mount.getSource().isEmpty() ? "an empty mount" : mount.getSource()))
                .or(() -> hasFiles(stored, former) ? Optional.of("without them") : Optional.empty());
    }

    /** Whether a slot of the service has written files to the source of the mount. */
    private boolean hasFiles(Service service, Mount mount) {
        String name = service.getSpec().getAnnotations().getName();
        ServiceSpec.Builder mounting = service.getSpec().toBuilder();
        mounting.getTaskBuilder().getContainerBuilder().clearMounts().addMounts(mount);
        Service sample = service.toBuilder().setSpec(mounting).build();
        return DataSlots.ofService(view, service.getId()).stream()
                .flatMap(slot -> NamedVolumes.written(DataUse.sampleTask(sample, slot.getSlot())).stream()).distinct()
                .flatMap(source -> new DataRecord(view, source).copies().stream())
                .anyMatch(copy -> copy.content() == LocalData.Content.FILLED
                        && !new CopySlots(view, copy).of(name).isEmpty());
    }

    private Stream<ImageVolume> volumesOfImage(Service service) {
        return ImageVolumes.of(view, service.getSpec().getAnnotations().getName()).stream()
                .filter(found -> found.hasDataOf(service.getSpec().getTask())).map(ImageVolumes.Found::volume);
    }

    private Stream<Service> removedWithImageOf(ServiceSpec spec) {
        return writes.stream().filter(write -> !write.hasAfter()).flatMap(write -> stored(write).stream())
                .filter(removed -> repository(removed.getSpec()).equals(repository(spec)));
    }

    private Optional<Service> stored(ServiceWrite write) {
        return services.apply(write.getBefore().getAnnotations().getName());
    }

    private boolean isStillMounted(Mount former) {
        return writes.stream().flatMap(write -> mounts(write.getAfter())).anyMatch(mount -> sameSource(mount, former));
    }

    private List<Mount> data(ServiceSpec spec) {
        return policy(spec).dataMounts(spec);
    }

    private VolumePolicy policy(ServiceSpec spec) {
        return VolumePolicy.of(spec, () -> view.find(Table.CLUSTERS, By.ALL));
    }

    private static OtherDataFinding finding(ServiceSpec spec, String target, String source, String start) {
        String name = spec.getAnnotations().getName();
        return OtherDataFinding.newBuilder().setService(name)
                .setText("service " + name + " has its data of " + target + " in " + source + ", and would start "
                        + start)
                .build();
    }

    private static Optional<String> repository(ServiceSpec spec) {
        return ImageReference.parse(spec.getTask().getContainer().getImage()).map(ImageReference::repository);
    }

    private static boolean overlap(Mount one, Mount other) {
        return (target(one) + "/").startsWith(target(other) + "/")
                || (target(other) + "/").startsWith(target(one) + "/");
    }

    private static boolean sameSource(Mount one, Mount other) {
        return NamedVolumes.normalized(one.getSource()).equals(NamedVolumes.normalized(other.getSource()));
    }

    private static String target(Mount mount) {
        return NamedVolumes.normalized(mount.getTarget());
    }

    private static Stream<Mount> mounts(ServiceSpec spec) {
        return spec.getTask().getContainer().getMountsList().stream();
    }
}
