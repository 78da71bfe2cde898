package io.osmia.shell.internal.service.flags;

import io.osmia.client.text.Amount;
import io.osmia.client.text.Numbers;
import io.osmia.shell.internal.command.Heading;
import io.osmia.wire.swarmkit.ResourceRequirements;
import io.osmia.wire.swarmkit.Resources;
import io.osmia.wire.swarmkit.ServiceSpec;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags for resource limits and reservations. */
@Heading(ListFlags.RESOURCES)
final class ResourceFlags {

    @Option(names = {"--memory-limit",
        "--limit-memory"}, paramLabel = "SIZE", description = "Memory that a task may use, such as 512m.")
    private @Nullable String memoryLimit;

    @Option(names = {"--memory-reservation",
        "--reserve-memory"}, paramLabel = "SIZE", description = "Memory to reserve for each task.")
    private @Nullable String memoryReservation;

    @Option(names = {"--cpu-limit",
        "--limit-cpu"}, paramLabel = "CORES", description = "CPUs that a task may use, such as 0.5.")
    private @Nullable String cpuLimit;

    @Option(names = {"--cpu-reservation",
        "--reserve-cpu"}, paramLabel = "CORES", description = "CPUs to reserve for each task.")
    private @Nullable String cpuReservation;

    @Option(names = "--limit-pids", paramLabel = "N", description = "Maximum number of processes per task. 0: no limit.")
    private @Nullable String pidsLimit;

    void mergeInto(ServiceSpec.Builder spec) {
        if (memoryLimit != null) {
            limits(spec).setMemoryBytes(Amount.bytes(memoryLimit));
        }
        if (cpuLimit != null) {
            limits(spec).setNanoCpus(Amount.nanoCpus(cpuLimit));
        }
        if (memoryReservation != null) {
            reservations(spec).setMemoryBytes(Amount.bytes(memoryReservation));
        }
        if (cpuReservation != null) {
            reservations(spec).setNanoCpus(Amount.nanoCpus(cpuReservation));
        }
        if (pidsLimit != null) {
            spec.getTaskBuilder().getContainerBuilder()
                    .setPidsLimit(Numbers.between(0, Long.MAX_VALUE, "--limit-pids", pidsLimit));
        }
    }

    private static ResourceRequirements.Builder requirements(ServiceSpec.Builder spec) {
        return spec.getTaskBuilder().getResourcesBuilder();
    }

    private static Resources.Builder limits(ServiceSpec.Builder spec) {
        return requirements(spec).getLimitsBuilder();
    }

    static Resources.Builder reservations(ServiceSpec.Builder spec) {
        return requirements(spec).getReservationsBuilder();
    }
}
