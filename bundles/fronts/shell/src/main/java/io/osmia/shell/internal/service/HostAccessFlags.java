package io.osmia.shell.internal.service;

import io.osmia.client.text.Amount;
import io.osmia.client.text.Numbers;
import io.osmia.settings.HostAccessLabels;
import io.osmia.shell.internal.command.Heading;
import io.osmia.wire.swarmkit.GenericResource;
import io.osmia.wire.swarmkit.Resources;
import io.osmia.wire.swarmkit.TaskSpec;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags for devices and privileges of the machine. They set labels of the container (rule 4.2.5). */
@Heading("Devices and the machine (the node has to allow them)")
final class HostAccessFlags {

    private static final String GPU = "gpu";

    @Option(names = "--device", paramLabel = "DEVICE", description = "/dev/PATH[:TARGET][:rwm], a CDI name, or resource:KIND for reserved generic resources; replaces all but GPUs. Repeatable.")
    private @Nullable List<String> devices;

    @Option(names = "--gpus", paramLabel = "N", description = "Reserve N of the generic resource gpu for each task, and pass them to its container.")
    private @Nullable String gpus;

    @Option(names = "--privileged", arity = "0..1", paramLabel = "true|false", fallbackValue = "true", description = "Give the containers all capabilities and devices.")
    private @Nullable Boolean privileged;

    @Option(names = "--shm-size", paramLabel = "SIZE", description = "Size of /dev/shm, such as 1g. 0: the engine's default.")
    private @Nullable String shmSize;

    @Option(names = "--pid", paramLabel = "host|private", description = "Process namespace. Default: private.")
    private @Nullable String pid;

    @Option(names = "--ipc", paramLabel = "host|private", description = "IPC namespace. Default: private.")
    private @Nullable String ipc;

    void mergeInto(TaskSpec.Builder task) {
        if (devices != null || gpus != null) {
            mergeDevices(task);
        }
        if (privileged != null) {
            set(task, HostAccessLabels.PRIVILEGED, privileged.toString(), "false");
        }
        if (shmSize != null) {
            set(task, HostAccessLabels.SHM_SIZE, Long.toString(Amount.bytes(shmSize)), "0");
        }
        if (pid != null) {
            set(task, HostAccessLabels.PID, pid, "private");
        }
        if (ipc != null) {
            set(task, HostAccessLabels.IPC, ipc, "private");
        }
    }

    private void mergeDevices(TaskSpec.Builder task) {
        String gpu = HostAccessLabels.RESOURCE + GPU;
        List<String> stored =
                HostAccessLabels.entries(task.getContainer().getLabelsOrDefault(HostAccessLabels.DEVICES, ""));
        Set<String> entries = new TreeSet<>(devices == null ? stored : EntryText.nonEmpty(devices));
        if (gpus == null ? stored.contains(gpu) : reserveGpus(task, Numbers.count("--gpus", gpus))) {
            entries.add(gpu);
        } else if (gpus != null) {
            entries.remove(gpu);
        }
        set(task, HostAccessLabels.DEVICES, String.join(",", entries), "");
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

    private static void set(TaskSpec.Builder task, String label, String value, String absent) {
        if (value.isEmpty() || value.equals(absent)) {
            task.getContainerBuilder().removeLabels(label);
        } else {
            task.getContainerBuilder().putLabels(label, value);
        }
    }
}
