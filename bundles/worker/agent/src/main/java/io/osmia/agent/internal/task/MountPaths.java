package io.osmia.agent.internal.task;

import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.Mount;
import io.osmia.wire.swarmkit.Mount.Type;
import java.util.Optional;
import java.util.regex.Pattern;

/** Rejects mount paths that no executor can mount as intended. */
final class MountPaths {

    /**
     * Mount options that the command lines of engines accept after a target, such as {@code :ro}. In a spec they would
     * be part of the folder's name, and a mount that was meant to be read-only would be writable.
     */
    private static final Pattern OPTIONS = Pattern.compile(
            "[^:]+:(.*:)?((ro|rw|z|Z|U|O|nocopy|copy|consistent|cached|delegated|r?bind|r?(private|shared|slave)"
                    + "|(no)?(exec|suid|dev))(,|$))+$");

    private MountPaths() {}

    /** The objection to the first invalid mount; empty when all are valid. */
    static Optional<String> objection(ContainerSpec container) {
        return container.getMountsList().stream()
                .filter(mount -> mount.getType() != Type.NPIPE)
                .flatMap(mount -> objection(mount).stream())
                .findFirst();
    }

    private static Optional<String> objection(Mount mount) {
        String target = "mount target '" + mount.getTarget() + "' ";
        if (!mount.getTarget().startsWith("/")) {
            return Optional.of(target + "is not an absolute path");
        }
        if (OPTIONS.matcher(mount.getTarget()).matches()) {
            return Optional.of(target + "ends with options; state them as fields of the mount, such as readonly");
        }
        return mount.getType() == Type.BIND && !mount.getSource().startsWith("/")
                ? Optional.of("mount source '" + mount.getSource() + "' is not an absolute path")
                : Optional.empty();
    }
}
