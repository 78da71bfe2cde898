package io.osmia.executor.podman.internal;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.osmia.api.executor.Driver;
import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.ExecutorTask;
import io.osmia.api.executor.Mount;
import io.osmia.executor.shared.MountLabels;
import io.osmia.executor.shared.MountOptions;
import io.osmia.executor.shared.NetworkRules;
import java.util.ArrayList;
import java.util.List;

/** Converts the mounts of a task to Podman's format (rule 6.15.10). */
final class Mounts {

    private static final MountOptions OPTIONS = new MountOptions(Refusals::never);

    private static final List<String> READ_ONLY_FILE = List.of("bind", "rprivate", "ro", "z");

    /** Without the option exec, Podman takes noexec over from the folder of the files, whatever their mode. */
    private static final List<String> TASK_FILE = List.of("bind", "rprivate", "ro", "z", "exec");
    private static final String VOLUME_NAME = "[a-zA-Z0-9][a-zA-Z0-9_.-]*";

    private Mounts() {}

    static void addTo(JsonObject request, ExecutorTask task) throws ExecutorException {
        JsonArray plain = new JsonArray();
        JsonArray volumes = new JsonArray();
        for (Mount mount : task.workload().mounts()) {
            if (!mount.target().startsWith("/")) {
                throw Refusals.never("mount target '" + mount.target() + "' is not absolute");
            }
            if ((mount.target() + mount.source()).indexOf('\0') >= 0) {
                throw Refusals.never("mount source or target '" + mount.source() + "', '" + mount.target()
                        + "' is not a valid path");
            }
            switch (mount.type()) {
                case BIND -> plain.add(mount("bind", mount.source(), mount.target(), bind(task, mount)));
                case TMPFS -> plain.add(mount("tmpfs", "tmpfs", mount.target(), tmpfs(mount)));
                case VOLUME -> volumes.add(volume(mount));
                case NPIPE, CLUSTER -> throw Refusals.never("mount of type "
                        + mount.type().name().toLowerCase(java.util.Locale.ROOT) + " at " + mount.target()
                        + " is not supported with Podman");
            }
        }
        if (!task.network().isNone()) {
            // With this mount Podman writes no resolv.conf of its own. With the option z, SELinux lets containers read
            // the file.
            plain.add(mount(
                    "bind", task.network().resolvConf(), NetworkRules.RESOLV_CONF, READ_ONLY_FILE));
        }
        if (!plain.isEmpty()) {
            request.add("mounts", plain);
        }
        if (!volumes.isEmpty()) {
            request.add("volumes", volumes);
        }
    }

    /**
     * Adds the secrets and configs of a task. With the option z, SELinux lets containers read them.
     *
     * @param files their mounts
     */
    static void addFiles(JsonObject request, List<Mount> files) {
        if (!files.isEmpty()) {
            JsonArray mounts = Json.array(request, "mounts");
            for (Mount file : files) {
                mounts.add(mount("bind", file.source(), file.target(), TASK_FILE));
            }
            request.add("mounts", mounts);
        }
    }

    private static List<String> bind(ExecutorTask task, Mount mount) throws ExecutorException {
        List<String> options = new ArrayList<>(OPTIONS.bind(mount));
        MountLabels.relabel(task, mount).ifPresent(options::add);
        return options;
    }

    /** A tmpfs starts empty, as with Docker; Podman would copy the image's files into it. */
    private static List<String> tmpfs(Mount mount) throws ExecutorException {
        List<String> options = new ArrayList<>(OPTIONS.tmpfs(mount));
        options.add("notmpcopyup");
        return options;
    }

    /** Adds a mount that the task has not asked for, unless the request has another one at that target. */
    static void addDefault(JsonObject request, String type, String source, String target, List<String> options) {
        JsonArray mounts = Json.array(request, "mounts");
        if (!hasTarget(mounts, "destination", target) && !hasTarget(Json.array(request, "volumes"), "Dest", target)) {
            mounts.add(mount(type, source, target, options));
            request.add("mounts", mounts);
        }
    }

    private static boolean hasTarget(JsonArray mounts, String key, String target) {
        return mounts.asList().stream().map(mount -> Json.text(mount.getAsJsonObject(), key))
                .anyMatch(List.of(target, target + "/")::contains);
    }

    private static JsonObject mount(String type, String source, String target, List<String> options) {
        JsonObject json = new JsonObject();
        json.addProperty("type", type);
        json.addProperty("source", source);
        json.addProperty("destination", target);
        json.add("options", Json.array(options));
        return json;
    }

    /** An anonymous volume is removed with its container. */
    private static JsonObject volume(Mount mount) throws ExecutorException {
        if (!mount.source().isEmpty() && !mount.source().matches(VOLUME_NAME)) {
            throw Refusals.never("volume name '" + mount.source() + "' is invalid");
        }
        if (!mount.volume().subpath().isEmpty()) {
            throw Refusals.never("folder '" + mount.volume().subpath() + "' of volume '" + mount.source()
                    + "' cannot be mounted alone with this version of Podman");
        }
        if (mount.source().isEmpty() && isStated(mount.volume())) {
            throw Refusals.never("Podman takes no driver and no labels for an anonymous volume (at " + mount.target()
                    + "); name the volume");
        }
        List<String> options = new ArrayList<>();
        options.add(mount.readOnly() ? "ro" : "rw");
        if (mount.volume().noCopy()) {
            options.add("nocopy");
        }
        JsonObject json = new JsonObject();
        Json.addUnlessEmpty(json, "Name", mount.source());
        json.addProperty("Dest", mount.target());
        json.add("Options", Json.array(options));
        return json;
    }

    private static boolean isStated(Mount.Volume volume) {
        return !volume.labels().isEmpty() || !volume.driver().equals(Driver.NONE);
    }

    /** The requests for volumes that have to exist before the container; Podman creates the others with it. */
    static List<JsonObject> volumesToMake(List<Mount> mounts) {
        List<JsonObject> requests = new ArrayList<>();
        for (Mount mount : mounts) {
            Mount.Volume volume = mount.volume();
            if (mount.type() == Mount.Type.VOLUME && !mount.source().isEmpty() && isStated(volume)) {
                JsonObject json = new JsonObject();
                json.addProperty("Name", mount.source());
                Json.addUnlessEmpty(json, "Driver", volume.driver().name());
                Json.addUnlessEmpty(json, "Label", volume.labels());
                Json.addUnlessEmpty(json, "Options", volume.driver().options());
                requests.add(json);
            }
        }
        return requests;
    }
}
