package io.osmia.shell.internal.service.flags;

import io.osmia.client.text.Numbers;
import io.osmia.settings.HostAccessLabels;
import io.osmia.settings.ServiceSettings;
import io.osmia.shell.internal.command.Heading;
import io.osmia.wire.swarmkit.GenericResource;
import io.osmia.wire.swarmkit.Resources;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.TaskSpec;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags for devices of the machine. Both set one label of the container (rule 4.2.5). */
@Heading(ServiceSettings.MACHINE)
final class DeviceFlags {

    private static final String GPU = "gpu";

    @Option(names = "--device", paramLabel = "DEVICE", description = "/dev/PATH[:TARGET][:rwm], a CDI name, or resource:KIND for reserved generic resources; replaces all existing devices except GPUs. Repeatable.")
    private @Nullable List<String> devices;

    @Option(names = "--gpus", paramLabel = "N", description = "Reserve N of the generic resource gpu for each task, and pass them to its container.")
    private @Nullable String gpus;

    void mergeInto(ServiceSpec.Builder spec) {
        if (devices != null || gpus != null) {
            ServiceSettings.DEVICES.set(spec, mergedDevices(spec.getTaskBuilder()));
        }
    }

    private String mergedDevices(TaskSpec.Builder task) {
        String gpu = HostAccessLabels.RESOURCE + GPU;
        List<String> stored =
                HostAccessLabels.entries(task.getContainer().getLabelsOrDefault(ServiceSettings.DEVICES.key(), ""));
        Set<String> entries = new TreeSet<>(devices == null ? stored : EntryText.nonEmpty(devices));
        if (gpus == null ? stored.contains(gpu) : reserveGpus(task, Numbers.count("--gpus", gpus))) {
            entries.add(gpu);
        } else if (gpus != null) {
            entries.remove(gpu);
        }
        return String.join(",", entries);
    }

    /** Returns whether the task reserves any. */
    private static boolean reserveGpus(TaskSpec.Builder task, long count) {
        Resources.Builder reservations = task.getResourcesBuilder().getReservationsBuilder();
        List<GenericResource> others = reservations.getGenericList().stream()
                .filter(resource -> !resource.getDiscreteResourceSpec().getKind().equals(GPU))
                .toList();
        reservations.clearGeneric().addAllGeneric(others);
        if (count > 0) {
            reservations.addGenericBuilder().getDiscreteResourceSpecBuilder().setKind(GPU).setValue(count);
        }
        return count > 0;
    }

}
