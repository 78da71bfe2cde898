package io.osmia.executor.docker.internal;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.osmia.api.executor.Driver;
import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.ExecutorTask;
import io.osmia.api.executor.Mount;
import io.osmia.executor.shared.MountLabels;
import io.osmia.executor.shared.NetworkRules;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Converts the mounts of a task to the engine's format (rule 6.15.10). */
final class Mounts {

    private static final String[] UNITS = {"", "k", "m", "g"};

    private Mounts() {}

    static void put(ObjectNode host, ExecutorTask task) throws ExecutorException {
        ArrayNode mounts = Engine.JSON.createArrayNode();
        ObjectNode tmpfs = Engine.JSON.createObjectNode();
        for (Mount mount : task.workload().mounts()) {
            if (!mount.target().startsWith("/") && mount.type() != Mount.Type.NPIPE) {
                throw ContainerRequest.refused(task, "mount target '" + mount.target() + "' is not absolute");
            }
            switch (mount.type()) {
                case BIND -> {
                    Optional<String> relabel = MountLabels.relabel(task, mount);
                    if (relabel.isPresent() && mount.source().matches("/[^:]*")) {
                        host.withArray("Binds").add(relabelled(mount, relabel.get()));
                    } else if (hasShortForm(mount)) {
                        host.withArray("Binds")
                                .add(mount.source() + ":" + mount.target() + (mount.readOnly() ? ":ro" : ""));
                    } else {
                        mounts.add(bind(mount));
                    }
                }
                case VOLUME -> mounts.add(volume(mount));
                case NPIPE -> mounts.add(common(mount));
                case TMPFS -> tmpfs.put(mount.target(), tmpfs(mount));
                case CLUSTER -> throw ContainerRequest.refused(
                        task, "mount of cluster volume '" + mount.source() + "' is not supported by this executor");
            }
        }
        if (!task.network().isNone()) {
            mounts.add(bind(Mount.bind(task.network().resolvConf(), NetworkRules.RESOLV_CONF, true)));
        }
        if (!mounts.isEmpty()) {
            host.set("Mounts", mounts);
        }
        if (!tmpfs.isEmpty()) {
            host.set("Tmpfs", tmpfs);
        }
    }

    /** Only the short form has the options for SELinux. */
    private static String relabelled(Mount mount, String option) {
        String propagation = mount.bind().propagation();
        return mount.source() + ":" + mount.target() + (mount.readOnly() ? ":ro," : ":") + option
                + (propagation.equals(Mount.Bind.DEFAULT.propagation()) ? "" : "," + propagation);
    }

    /** In the short form, engines of all versions create a missing source. */
    static boolean hasShortForm(Mount mount) {
        return mount.bind().equals(new Mount.Bind(Mount.Bind.DEFAULT.propagation(), false, true, false, false))
                && mount.source().startsWith("/") && !(mount.source() + mount.target()).contains(":");
    }

    private static ObjectNode common(Mount mount) {
        ObjectNode node = Engine.JSON.createObjectNode();
        node.put("Type", mount.type().name().toLowerCase(Locale.ROOT));
        node.put("Source", mount.source());
        node.put("Target", mount.target());
        node.put("ReadOnly", mount.readOnly());
        if (!mount.consistency().equals("default")) {
            node.put("Consistency", mount.consistency());
        }
        return node;
    }

    private static ObjectNode bind(Mount mount) {
        ObjectNode node = common(mount);
        Mount.Bind bind = mount.bind();
        ObjectNode options = node.putObject("BindOptions");
        // The protocol cannot tell rprivate from an absent value. Without one, the engine chooses rslave for a source in
        // or above its data root, where it refuses rprivate, and rprivate for all others.
        if (!bind.propagation().equals(Mount.Bind.DEFAULT.propagation())) {
            options.put("Propagation", bind.propagation());
        }
        ContainerRequest.flag(options, "NonRecursive", bind.nonRecursive());
        ContainerRequest.flag(options, "CreateMountpoint", bind.createMountpoint());
        ContainerRequest.flag(options, "ReadOnlyNonRecursive", bind.readOnlyNonRecursive());
        ContainerRequest.flag(options, "ReadOnlyForceRecursive", bind.readOnlyForceRecursive());
        return node;
    }

    private static ObjectNode volume(Mount mount) {
        ObjectNode node = common(mount);
        Mount.Volume volume = mount.volume();
        ObjectNode options = Engine.JSON.createObjectNode();
        ContainerRequest.flag(options, "NoCopy", volume.noCopy());
        ContainerRequest.strings(options, "Labels", volume.labels());
        if (!volume.driver().equals(Driver.NONE)) {
            ObjectNode driver = options.putObject("DriverConfig").put("Name", volume.driver().name());
            ContainerRequest.strings(driver, "Options", volume.driver().options());
        }
        if (!volume.subpath().isEmpty()) {
            options.put("Subpath", volume.subpath());
        }
        if (!options.isEmpty()) {
            node.set("VolumeOptions", options);
        }
        return node;
    }

    private static String tmpfs(Mount mount) {
        List<String> options = new ArrayList<>();
        if (mount.readOnly()) {
            options.add("ro");
        }
        if (mount.tmpfs().mode() != 0) {
            options.add("mode=" + Integer.toOctalString(mount.tmpfs().mode()));
        }
        if (mount.tmpfs().sizeBytes() != 0) {
            options.add("size=" + size(mount.tmpfs().sizeBytes()));
        }
        for (String option : mount.tmpfs().options().split(",")) {
            if (option.equals("exec") || option.equals("noexec")) {
                options.add(option);
            }
        }
        return String.join(",", options);
    }

    /** In the largest unit that gives a whole number. */
    private static String size(long bytes) {
        long size = bytes;
        int unit = 0;
        while (unit < UNITS.length - 1 && size % 1024 == 0) {
            size /= 1024;
            unit++;
        }
        return size + UNITS[unit];
    }

    /** Volumes to create before the container: named volumes with a driver (rule 6.15.5). */
    static List<ObjectNode> toCreate(ExecutorTask task) {
        List<ObjectNode> volumes = new ArrayList<>();
        for (Mount mount : task.workload().mounts()) {
            Mount.Volume volume = mount.volume();
            if (mount.type() == Mount.Type.VOLUME && !mount.source().isEmpty()
                    && !volume.driver().equals(Driver.NONE)) {
                ObjectNode node = Engine.JSON.createObjectNode().put("Name", mount.source());
                if (!volume.driver().name().isEmpty()) {
                    node.put("Driver", volume.driver().name());
                }
                ContainerRequest.strings(node, "DriverOpts", volume.driver().options());
                ContainerRequest.strings(node, "Labels", volume.labels());
                volumes.add(node);
            }
        }
        return volumes;
    }
}
