package io.osmia.api.executor;

import java.util.List;

/**
 * The devices, namespaces and privileges of the machine that a workload gets.
 *
 * <p>An executor offers each of them with a name {@code host_access:PERMISSION} in {@link ExecutorDescription#honours}, and
 * gets no task that needs another one. The permissions are {@code privileged}, {@code shm-size}, {@code pid}, {@code ipc},
 * the path or CDI name of a device, {@code resource:KIND} for the devices that generic resources name, and {@code cdi} if
 * the engine knows CDI names. {@code moderate-shm} is {@code shm-size} up to 1 GiB. A final star stands for any rest.
 *
 * @param devices device files
 * @param cdiNames devices by their name in the Container Device Interface, {@code vendor/class=name}
 * @param gpus NVIDIA GPUs by their UUID
 * @param privileged whether the workload has all capabilities and devices
 * @param shmBytes size of {@code /dev/shm}; 0 for the engine's default
 * @param hostPid whether it shares the machine's process namespace
 * @param hostIpc whether it shares the machine's IPC namespace
 */
public record HostAccess(
        List<Device> devices, List<String> cdiNames, List<String> gpus, boolean privileged, long shmBytes,
        boolean hostPid,
        boolean hostIpc) {

    /** No access beyond the engine's default. */
    public static final HostAccess NONE = new HostAccess(List.of(), List.of(), List.of(), false, 0, false, false);

    public HostAccess {
        devices = List.copyOf(devices);
        cdiNames = List.copyOf(cdiNames);
        gpus = List.copyOf(gpus);
    }

    /**
     * A device file, or a folder of them.
     *
     * @param source path on the machine
     * @param target path in the workload
     * @param permissions some of the letters {@code rwm}: read, write, mknod
     */
    public record Device(String source, String target, String permissions) {}
}
