package io.osmia.control.calls;

import io.osmia.control.Refusal;
import io.osmia.control.admission.ReviewedObjects;
import io.osmia.control.internal.rules.VolumeRules;
import io.osmia.control.internal.support.SupportedFields;
import io.osmia.control.internal.support.UnsupportedFields;
import io.osmia.model.Rejections;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.wire.swarmkit.CreateVolumeRequest;
import io.osmia.wire.swarmkit.CreateVolumeResponse;
import io.osmia.wire.swarmkit.GetVolumeRequest;
import io.osmia.wire.swarmkit.GetVolumeResponse;
import io.osmia.wire.swarmkit.ListVolumesRequest;
import io.osmia.wire.swarmkit.ListVolumesResponse;
import io.osmia.wire.swarmkit.RemoveVolumeRequest;
import io.osmia.wire.swarmkit.RemoveVolumeResponse;
import io.osmia.wire.swarmkit.UpdateVolumeRequest;
import io.osmia.wire.swarmkit.UpdateVolumeResponse;
import io.osmia.wire.swarmkit.Volume;
import io.osmia.wire.swarmkit.VolumeSecret;
import io.osmia.wire.swarmkit.VolumeSpec;
import java.util.List;
import java.util.Optional;

/** Calls about cluster volumes (rule 1.9.2). */
public final class VolumeCalls {

    private final StoreAccess store;
    private final Admission admission;

    public VolumeCalls(StoreAccess store) {
        this(store, Admission.NONE);
    }

    public VolumeCalls(StoreAccess store, Admission admission) {
        this.store = store;
        this.admission = admission;
    }

    public GetVolumeResponse get(GetVolumeRequest request) {
        return GetVolumeResponse.newBuilder()
                .setVolume(StoreAccess.existing(store.view(), Table.VOLUMES, request.getVolumeId()))
                .build();
    }

    /** The filters have another order than those of other lists (rule 1.3.6). */
    public ListVolumesResponse list(ListVolumesRequest request) {
        ListVolumesRequest.Filters filters = request.getFilters();
        return ListVolumesResponse.newBuilder()
                .addAllVolumes(new Selection<>(
                        Table.VOLUMES, (Volume volume) -> volume.getSpec().getAnnotations().getName())
                        .names(filters.getNamesList())
                        .idPrefixes(filters.getIdPrefixesList())
                        .oneOf(filters.getGroupsList(), By.VolumeGroup::new, volume -> volume.getSpec().getGroup())
                        .oneOf(filters.getDriversList(), By.VolumeDriver::new,
                                volume -> volume.getSpec().getDriver().getName())
                        .namePrefixes(filters.getNamePrefixesList())
                        .labels(
                                filters.getLabelsMap(),
                                volume -> volume.getSpec().getAnnotations().getLabelsMap())
                        .from(store.view()))
                .build();
    }

    /** The driver creates the storage asynchronously; until then the volume has no info. */
    public CreateVolumeResponse create(CreateVolumeRequest request) {
        if (!request.hasSpec()) {
            throw Refusal.invalid("spec must not be nil").exception();
        }
        VolumeSpec spec = request.getSpec();
        Refusal.raise(VolumeRules.check(spec));
        Refusal.raise(UnsupportedFields.in(SupportedFields.VOLUME, spec));
        Volume volume = Volume.newBuilder().setId(store.ids().next()).setSpec(spec).build();
        Volume created =
                admission.create(store, volume.getId(), view -> ReviewedObjects.of(view, volume.getSpec()), tx -> {
                    Refusal.raise(missingSecrets(tx, spec));
                    return tx.create(Table.VOLUMES, volume);
                });
        return CreateVolumeResponse.newBuilder().setVolume(created).build();
    }

    private static Optional<Refusal> missingSecrets(Tx tx, VolumeSpec spec) {
        List<String> missing = spec.getSecretsList().stream()
                .map(VolumeSecret::getSecret)
                .filter(id -> tx.get(Table.SECRETS, id) == null)
                .toList();
        return ServicePayloads.missing(Table.SECRETS, missing);
    }

    public UpdateVolumeResponse update(UpdateVolumeRequest request) {
        Refusal.raise(VolumeRules.missingPart(request));
        Volume updated = admission.update(store, request, tx -> {
            Volume stored = StoreAccess.existing(tx, Table.VOLUMES, request.getVolumeId());
            StoreAccess.sameVersion(Table.VOLUMES, stored, request.getVolumeVersion());
            Refusal.raise(VolumeRules.change(stored.getSpec(), request.getSpec()));
            return tx.update(Table.VOLUMES, stored.toBuilder().setSpec(request.getSpec()).build());
        });
        return UpdateVolumeResponse.newBuilder().setVolume(updated).build();
    }

    /**
     * Marks the volume for deletion: the driver deletes its storage, then the object is removed. With force the object
     * is removed at once, and the storage stays.
     */
    public RemoveVolumeResponse remove(RemoveVolumeRequest request) {
        store.write(tx -> {
            Volume volume = StoreAccess.existing(tx, Table.VOLUMES, request.getVolumeId());
            if (request.getForce()) {
                tx.delete(Table.VOLUMES, volume.getId());
                return volume;
            }
            if (volume.getPublishStatusCount() > 0 || isUsed(tx, volume)) {
                throw Refusal.precondition("volume is still in use").exception();
            }
            return tx.update(Table.VOLUMES, volume.toBuilder().setPendingDelete(true).build());
        });
        return RemoveVolumeResponse.getDefaultInstance();
    }

    /** Checks the tasks, because a task is assigned the volume before the volume has a publish status for its node. */
    private static boolean isUsed(Tx tx, Volume volume) {
        return tx.find(Table.TASKS, new By.VolumeAttachment(volume.getId())).stream()
                .anyMatch(task -> !Rejections.isOver(task));
    }
}
