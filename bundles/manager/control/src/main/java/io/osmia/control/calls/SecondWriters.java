package io.osmia.control.calls;

import io.osmia.control.Refusal;
import io.osmia.settings.ImageVolume;
import io.osmia.settings.NamedVolumes;
import io.osmia.settings.StagingLabels;
import io.osmia.settings.VolumeWriters;
import io.osmia.store.View;
import io.osmia.volumerecords.CopySlots;
import io.osmia.volumerecords.DataRecord;
import io.osmia.volumerecords.DataScheduling;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.List;
import java.util.Optional;

/** Refuses a change that adds a second writer to data that have had one (rule 4.9.6). */
final class SecondWriters {

    private SecondWriters() {}

    static Optional<Refusal> check(View view, ServiceSpec before, ServiceSpec after) {
        VolumeWriters wanted = DataScheduling.writers(view, after);
        if (wanted.names().isEmpty()) {
            return Optional.empty();
        }
        List<String> declared = new VolumeWriters(before, wanted.names()).sharedByReplicas();
        List<String> single = wanted.names().stream()
                .filter(name -> !declared.contains(name) && hasOneWriter(view, before, name)).toList();
        if (StagingLabels.isStaged(after) && !after.getTask().equals(before.getTask()) && !single.isEmpty()) {
            return refusal(
                    StagingLabels.isBlueGreen(after) ? "both sets of a blue-green update" : "a canary and the old task",
                    after, single);
        }
        List<String> scaled = wanted.sharedByReplicas().stream().filter(single::contains).toList();
        return scaled.isEmpty() || VolumeWriters.runsOncePerNode(after) ? Optional.empty()
                : refusal("the replicas", after, scaled);
    }

    /** Records keep the slots after a scale-down, so a service that has had several writers may have them again. */
    private static boolean hasOneWriter(View view, ServiceSpec service, String name) {
        String first = NamedVolumes.ofFirstSlot(name);
        return ImageVolume.is(first) || new DataRecord(view, first).copies().stream()
                .mapToInt(copy -> new CopySlots(view, copy).of(service.getAnnotations().getName()).size()).sum() == 1;
    }

    private static Optional<Refusal> refusal(String writers, ServiceSpec spec, List<String> names) {
        return Optional.of(Refusal.precondition(writers + " of " + spec.getAnnotations().getName() + " would write "
                + NamedVolumes.text(names) + " at the same time, which can corrupt a database; "
                + VolumeWriters.REMEDY));
    }
}
