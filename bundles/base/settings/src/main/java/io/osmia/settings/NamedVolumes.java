package io.osmia.settings;

import io.osmia.templates.ContainerTemplates;
import io.osmia.templates.TaskData;
import io.osmia.templates.Template;
import io.osmia.templates.TemplateException;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.Driver;
import io.osmia.wire.swarmkit.Mount;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskSpec;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The named volumes and bound folders of a task whose files are on the disk of its node (rule 4.9.1). */
public final class NamedVolumes {

    /** Docker and Podman keep the files of a volume in a folder of this name. */
    public static final String FOLDER = "_data";

    /** A regular expression for the names that engines give to anonymous volumes. */
    public static final String ANONYMOUS = "[0-9a-f]{64}";

    /** Paths that describe or control a machine. */
    private static final Pattern SYSTEM_PATH = Pattern
            .compile(
                    "/|/(?:dev|proc|sys|run|var/run|lib/modules)(?:/.*)?|/etc/(?:localtime|timezone)|.*\\.sock(?:et)?");
    private static final Pattern BIND_OPTION = Pattern.compile("(?:^|,)r?bind(?:,|$)");
    private static final String SLOT = "{{.Task.Slot}}";
    private static final Pattern SPARE_SLASH = Pattern.compile("/(?=/)|(?<=.)/$");

    private NamedVolumes() {}

    /** Whether a volume with this driver keeps its files on the node. With a device, the local driver mounts other storage. */
    public static boolean isLocal(String driver, Set<String> options) {
        return (driver.isEmpty() || driver.equals("local")) && !options.contains("device");
    }

    public static boolean isAnonymous(String name) {
        return name.matches(ANONYMOUS);
    }

    /** The name of a folder is its absolute path. */
    public static boolean isFolder(String name) {
        return name.startsWith("/");
    }

    /** One spelling for a path with doubled or final slashes. */
    public static String normalized(String name) {
        return isFolder(name) && (name.endsWith("/") || name.contains("//")) ? SPARE_SLASH.matcher(name).replaceAll("")
                : name;
    }

    /** The mount of the place that has the files: a volume with the option {@code o=bind} is its {@code device}. */
    private static Mount resolved(Mount mount) {
        Driver driver = mount.getVolumeOptions().getDriverConfig();
        if (driver.getOptionsCount() == 0 || mount.getType() != Mount.Type.VOLUME
                || !isLocal(driver.getName(), Set.of())
                || !BIND_OPTION.matcher(driver.getOptionsOrDefault("o", "")).find()) {
            return mount;
        }
        return mount.toBuilder().setType(Mount.Type.BIND).setSource(driver.getOptionsOrDefault("device", ""))
                .clearVolumeOptions().build();
    }

    /** Whether the task's successor on the same node gets the same files. */
    public static boolean outlivesTask(Mount given, boolean folders) {
        Mount mount = resolved(given);
        Driver driver = mount.getVolumeOptions().getDriverConfig();
        String name = mount.getSource();
        boolean local = switch (mount.getType()) {
            case VOLUME -> !name.isEmpty() && isLocal(driver.getName(), driver.getOptionsMap().keySet());
            case BIND -> folders && isFolder(name) && !SYSTEM_PATH.matcher(normalized(name)).matches();
            default -> false;
        };
        return local && !dependsOn(name, ".Task.ID") && !dependsOn(name, ".Task.Name");
    }

    public static boolean dependsOn(String name, String field) {
        return Template.is(name) && name.contains(field);
    }

    /** A name that depends on the node is not meant to be found again. */
    private static boolean holdsTask(Mount mount, boolean folders) {
        return outlivesTask(mount, folders) && !dependsOn(resolved(mount).getSource(), ".Node.");
    }

    /** Whether the task may have local data under some policy. A loop, because this runs for each change of each task. */
    public static boolean anyMounted(TaskSpec spec) {
        for (Mount mount : spec.getContainer().getMountsList()) {
            if (outlivesTask(mount, true)) {
                return true;
            }
        }
        return false;
    }

    /** False if no mount can have one of the names. Far cheaper than expanding templates. */
    public static boolean mayMount(TaskSpec spec, Collection<String> names) {
        for (Mount mount : spec.getContainer().getMountsList()) {
            String source = resolved(mount).getSource();
            int template = source.indexOf("{{");
            String start = normalized(template < 0 ? source : source.substring(0, template).strip());
            for (String name : names) {
                if (name.startsWith(start)) {
                    return true;
                }
            }
        }
        return false;
    }

    public static boolean anyWritten(TaskSpec spec, boolean folders) {
        return spec.getContainer().getMountsList().stream()
                .anyMatch(mount -> !mount.getReadonly() && holdsTask(mount, folders));
    }

    /** The mounts with their templates expanded; none if that fails, as the node then rejects the task. */
    public static List<Mount> mounts(Task task, boolean folders) {
        List<Mount> named = new ArrayList<>();
        for (Mount mount : task.getSpec().getContainer().getMountsList()) {
            if (holdsTask(mount, folders)) {
                named.add(withSlot(resolved(mount), task.getSlot()));
            }
        }
        for (Mount mount : named) {
            if (Template.is(mount.getSource()) || hasTemplate(mount.getVolumeOptions())
                    || (mount.hasVolumeOptions() && Template.is(mount.getTarget()))) {
                return expanded(named, task);
            }
        }
        return named;
    }

    private static boolean hasTemplate(Mount.VolumeOptions options) {
        return options.getLabelsMap().values().stream().anyMatch(Template::is)
                || options.getDriverConfig().getOptionsMap().values().stream().anyMatch(Template::is);
    }

    /** The name for slot 1, if it depends on the slot. */
    public static String ofFirstSlot(String name) {
        return name.replace(SLOT, "1");
    }

    /** The usual template needs no parser, which would run for each question about a task. */
    private static Mount withSlot(Mount mount, long slot) {
        if (slot == 0 || !mount.getSource().contains(SLOT)) {
            return mount;
        }
        String name = mount.getSource().replace(SLOT, Long.toUnsignedString(slot));
        return name.contains("{") ? mount : mount.toBuilder().setSource(name).build();
    }

    private static List<Mount> expanded(List<Mount> mounts, Task task) {
        try {
            return ContainerTemplates.expand(ContainerSpec.newBuilder().addAllMounts(mounts).build(),
                    TaskData.of(task, new TaskData.Node("", "", "", ""))).getMountsList();
        } catch (TemplateException e) {
            return List.of();
        }
    }

    /** The sorted names of the volumes and folders that the task may write, under any policy. */
    public static List<String> written(Task task) {
        return names(mounts(task, true).stream().filter(mount -> !mount.getReadonly()));
    }

    /** The sorted names of the mounts. */
    public static List<String> names(Stream<Mount> mounts) {
        Set<String> names = new TreeSet<>();
        mounts.forEach(mount -> names.add(normalized(resolved(mount).getSource())));
        return List.copyOf(names);
    }

    /** Such as {@code volume data}. */
    public static String text(List<String> names) {
        return (names.stream().allMatch(NamedVolumes::isFolder) ? "folder" : "volume")
                + (names.size() == 1 ? " " : "s ")
                + String.join(", ", names);
    }

    /** Whether each slot writes a volume or folder of its own at this mount. */
    public static boolean isPerSlot(Mount mount, boolean folders) {
        return !mount.getReadonly() && holdsTask(mount, folders)
                && dependsOn(resolved(mount).getSource(), ".Task.Slot");
    }

    /** Whether each slot writes some volume or folder of its own, under any policy. */
    public static boolean anyPerSlot(TaskSpec spec) {
        return anyMounted(spec)
                && spec.getContainer().getMountsList().stream().anyMatch(mount -> isPerSlot(mount, true));
    }
}
