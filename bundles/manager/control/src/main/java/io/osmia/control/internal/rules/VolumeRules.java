package io.osmia.control.internal.rules;

import io.osmia.control.Refusal;
import io.osmia.wire.swarmkit.UpdateVolumeRequest;
import io.osmia.wire.swarmkit.VolumeAccessMode;
import io.osmia.wire.swarmkit.VolumeAccessMode.AccessTypeCase;
import io.osmia.wire.swarmkit.VolumeSpec;
import java.util.Optional;

/** Checks of a volume spec and of its updates (rule 1.9.2). */
public final class VolumeRules {

    private VolumeRules() {}

    public static Optional<Refusal> check(VolumeSpec spec) {
        VolumeAccessMode access = spec.getAccessMode();
        return Refusal.first(
                () -> Refusal.when(spec.getDriver().getName().isEmpty(), "driver must be specified"),
                () -> Refusal.when(
                        spec.getAnnotations().getName().isEmpty(), "meta: name must be provided"),
                () -> Refusal.when(!spec.hasAccessMode(), "AccessMode must not be nil"),
                () -> Refusal.when(
                        access.getAccessTypeCase() == AccessTypeCase.ACCESSTYPE_NOT_SET,
                        "Volume AccessMode must specify either Mount or Block access type"),
                // CSI has no access mode for this combination, so every driver would refuse the volume.
                () -> Refusal.when(
                        access.getScope() == VolumeAccessMode.Scope.MULTI_NODE
                                && access.getSharing() == VolumeAccessMode.Sharing.NONE,
                        "a volume for several nodes needs a Sharing mode other than NONE"));
    }

    /** Refuses an update request that lacks a mandatory field. */
    public static Optional<Refusal> missingPart(UpdateVolumeRequest request) {
        return Refusal.first(
                () -> Refusal.when(request.getVolumeId().isEmpty(), "VolumeID must not be empty"),
                () -> Refusal.when(!request.hasSpec(), "Spec must not be empty"),
                () -> Refusal.when(!request.hasVolumeVersion(), "VolumeVersion must not be empty"));
    }

    /** Only labels and the availability may change. */
    public static Optional<Refusal> change(VolumeSpec stored, VolumeSpec wanted) {
        return Refusal.first(
                () -> fixed("Name", stored.getAnnotations().getName(), wanted.getAnnotations().getName()),
                () -> fixed("Group", stored.getGroup(), wanted.getGroup()),
                () -> fixed(
                        "AccessibilityRequirements",
                        stored.getAccessibilityRequirements(),
                        wanted.getAccessibilityRequirements()),
                () -> fixed("Driver", stored.getDriver(), wanted.getDriver()),
                () -> fixed("AccessMode", stored.getAccessMode(), wanted.getAccessMode()),
                () -> fixed("Secrets", stored.getSecretsList(), wanted.getSecretsList()),
                () -> fixed("CapacityRange", stored.getCapacityRange(), wanted.getCapacityRange()));
    }

    private static Optional<Refusal> fixed(String field, Object stored, Object wanted) {
        return Refusal.when(!stored.equals(wanted), field + " cannot be updated");
    }
}
