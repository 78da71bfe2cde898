package io.osmia.executor.process.internal;

import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.Mount;
import io.osmia.executor.shared.MountOptions;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** The mounts of an isolated task, in the format of the OCI runtime specification. */
final class RuncMounts {

    private static final MountOptions OPTIONS = new MountOptions(ProcessSpec::refused);

    private static final List<Map<String, Object>> ALWAYS = List.of(
            mount("proc", "proc", "/proc", List.of("nosuid", "noexec", "nodev")),
            mount("tmpfs", "tmpfs", "/dev", List.of("nosuid", "strictatime", "mode=755", "size=65536k")),
            mount("devpts", "devpts", "/dev/pts",
                    List.of("nosuid", "noexec", "newinstance", "ptmxmode=0666", "mode=0620", "gid=5")),
            mount("tmpfs", "shm", "/dev/shm", List.of("nosuid", "noexec", "nodev", "mode=1777", "size=65536k")),
            mount("mqueue", "mqueue", "/dev/mqueue", List.of("nosuid", "noexec", "nodev")),
            mount("sysfs", "sysfs", "/sys", List.of("nosuid", "noexec", "nodev", "ro")));

    private RuncMounts() {}

    static List<Map<String, Object>> of(List<Mount> mounts) throws ExecutorException {
        List<Map<String, Object>> all = new ArrayList<>(ALWAYS);
        for (Mount mount : mounts) {
            if (!mount.target().startsWith("/")) {
                throw ProcessSpec.refused("mount target '" + mount.target() + "' is not absolute");
            }
            all.add(switch (mount.type()) {
                case BIND -> mount("bind", mount.source(), mount.target(), OPTIONS.bind(mount));
                case TMPFS -> mount("tmpfs", "tmpfs", mount.target(), OPTIONS.tmpfs(mount));
                case VOLUME, NPIPE, CLUSTER -> throw ProcessSpec.refused("a mount of type "
                        + mount.type().name().toLowerCase(Locale.ROOT) + " at '" + mount.target()
                        + "' needs a container engine; processes take bind and tmpfs");
            });
        }
        return all;
    }

    /** Checks that the sources exist, and creates missing ones if the mount asks for that. */
    static void prepare(List<Mount> mounts) throws ExecutorException {
        for (Mount mount : mounts) {
            if (mount.type() == Mount.Type.BIND && !Files.exists(Path.of(mount.source()))) {
                make(mount);
            }
        }
    }

    private static void make(Mount mount) throws ExecutorException {
        if (!mount.bind().createMountpoint()) {
            throw ProcessSpec.refused("mount source '" + mount.source() + "' does not exist on this node");
        }
        try {
            Files.createDirectories(Path.of(mount.source()));
        } catch (java.io.IOException e) {
            throw ProcessSpec.refused("mount source '" + mount.source() + "' cannot be made: " + e.getMessage());
        }
    }

    private static Map<String, Object> mount(String type, String source, String target, List<String> options) {
        return Map.of("type", type, "source", source, "destination", target, "options", options);
    }
}
