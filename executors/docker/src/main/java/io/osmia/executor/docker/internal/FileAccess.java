package io.osmia.executor.docker.internal;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.osmia.api.executor.ExecutorTask;
import io.osmia.api.executor.TaskFile;
import java.util.Collection;
import java.util.HashSet;
import java.util.Iterator;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What the containers of an engine need to use the files that the node writes for them (rule 6.15.15).
 *
 * @param rootUid user of the machine that is root in containers; not 0 with {@code userns-remap}
 * @param rootGid group of the machine that is root's group in containers
 * @param seLinux whether SELinux confines containers
 */
record FileAccess(int rootUid, int rootGid, boolean seLinux) {

    static final FileAccess PLAIN = new FileAccess(0, 0, false);

    /** The API tells the remapped ids only as the name of the engine's data folder. */
    private static final Pattern REMAPPED_FOLDER = Pattern.compile(".*/([0-9]{1,10})\\.([0-9]{1,10})");

    static FileAccess of(JsonNode info) {
        Set<String> options = new HashSet<>();
        info.path("SecurityOptions").forEach(option -> options.add(option.asText().split(",", 2)[0]));
        boolean seLinux = options.contains("name=selinux");
        Matcher root = REMAPPED_FOLDER.matcher(info.path("DockerRootDir").asText());
        return options.contains("name=userns") && root.matches()
                ? new FileAccess(Integer.parseUnsignedInt(root.group(1)), Integer.parseUnsignedInt(root.group(2)),
                        seLinux)
                : new FileAccess(0, 0, seLinux);
    }

    /** The task with the owners that its files need on the machine. */
    ExecutorTask withOwners(ExecutorTask task) {
        return task.withFiles(task.files().stream()
                .map(file -> new TaskFile(
                        file.target(), file.content(), rootUid + file.uid(), rootGid + file.gid(), file.mode(),
                        file.secret()))
                .toList());
    }

    /**
     * Adapts the read-only mounts of these sources. With SELinux the engine has to label them. Only {@code Binds} has the option z,
     * so the mounts move there; that format cannot express a path with a colon.
     */
    void adapt(ObjectNode request, Collection<String> sources) {
        if (!(request.get("HostConfig") instanceof ObjectNode host)) {
            return;
        }
        for (Iterator<JsonNode> mounts = host.path("Mounts").iterator(); mounts.hasNext();) {
            JsonNode mount = mounts.next();
            String source = mount.path("Source").asText();
            String target = mount.path("Target").asText();
            if (!sources.contains(source)) {
                continue;
            }
            if (seLinux && !(source + target).contains(":")) {
                host.withArray("Binds").add(source + ":" + target + ":ro,z");
                mounts.remove();
            } else {
                // A recursively read-only mount, the default since Docker 25, keeps noexec of /run whatever the mode of a file.
                // Older engines ignore the field.
                mount.withObjectProperty("BindOptions").put("ReadOnlyNonRecursive", true);
            }
        }
    }
}
