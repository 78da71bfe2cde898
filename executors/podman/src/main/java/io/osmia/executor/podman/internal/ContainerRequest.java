package io.osmia.executor.podman.internal;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.ExecutorTask;
import io.osmia.api.executor.Port;
import io.osmia.api.executor.Privileges;
import io.osmia.api.executor.Workload;
import io.osmia.executor.shared.SignalNumbers;
import io.osmia.executor.shared.engine.EngineFormats;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** The request that creates a task's container. It is computed from the task alone, and refuses what can never work. */
final class ContainerRequest {

    /** Podman's rule for container names; it also makes a name safe in a URL. */
    private static final Pattern NAME = Pattern.compile("[a-zA-Z0-9][a-zA-Z0-9_.-]{0,254}");

    private static final Pattern TASK_ID = Pattern.compile("[a-zA-Z0-9][a-zA-Z0-9_.-]{0,127}");
    private static final Pattern AUTH = Pattern.compile("[A-Za-z0-9+/_=-]*");

    private ContainerRequest() {}

    static boolean isName(String name) {
        return NAME.matcher(name).matches();
    }

    /** Refuses tasks that cannot run with any image and on any machine. */
    static void check(ExecutorTask task) throws ExecutorException {
        Workload workload = task.workload();
        if (!TASK_ID.matcher(task.id()).matches()) {
            throw Refusals.never("task id '" + task.id() + "' is invalid");
        }
        if (!ImageName.isValid(workload.image())) {
            throw Refusals.never("image '" + workload.image() + "' is not a valid image reference");
        }
        if (!AUTH.matcher(workload.registryAuth()).matches()) {
            throw Refusals.never("the credentials of the registry are not base64");
        }
        of(task, "", workload.image(), HealthSettings.NONE, "");
    }

    /**
     * @param image local name of the image
     * @param network network of containers whose task has none; empty for the engine's default
     */
    static JsonObject of(
            ExecutorTask task, String specDigest, String image, HealthSettings health, String network)
            throws ExecutorException {
        if (!isName(task.name())) {
            throw Refusals.never("container name '" + task.name() + "' is invalid");
        }
        Workload workload = task.workload();
        JsonObject request = new JsonObject();
        request.addProperty("name", task.name());
        request.addProperty("image", image);
        Map<String, String> labels = new TreeMap<>(Labels.of(task, specDigest));
        labels.putAll(health.labels());
        request.add("labels", Json.object(labels));
        request.add("healthconfig", health.json());
        addProcess(request, task);
        addPlace(request, task, network);
        addPrivileges(request, workload);
        HostAccessFields.addTo(request, workload.privileges().host());
        Mounts.addTo(request, task);
        Limits.addTo(request, task);
        LogSettings.addTo(request, task.logDriver());
        return request;
    }

    private static void addProcess(JsonObject request, ExecutorTask task) throws ExecutorException {
        Workload workload = task.workload();
        // The command replaces the image's entry point, the arguments replace its command (rule 6.15.3).
        Json.addUnlessEmpty(request, "entrypoint", workload.command());
        Json.addUnlessEmpty(request, "command", workload.args());
        addEnvironment(request, task.environment());
        if (!workload.dir().isEmpty()) {
            request.addProperty("work_dir", workload.dir());
            request.addProperty("create_working_dir", true);
        }
        Json.addUnlessEmpty(request, "user", workload.user());
        Json.addUnlessEmpty(request, "groups", workload.groups());
        request.addProperty("terminal", workload.tty());
        request.addProperty("stdin", workload.openStdin());
        workload.init().ifPresent(init -> request.addProperty("init", init));
        // Otherwise Podman changes the stop signal if the command looks like systemd.
        request.addProperty("systemd", "false");
        if (!workload.stopSignal().isEmpty()) {
            request.addProperty("stop_signal", stopSignal(workload));
        }
        request.addProperty("stop_timeout", Math.max(0, workload.stopGracePeriod().toSeconds()));
    }

    static int stopSignal(Workload workload) throws ExecutorException {
        OptionalInt signal = SignalNumbers.of(workload.stopSignal());
        if (signal.isEmpty()) {
            throw Refusals.never("stop signal '" + workload.stopSignal()
                    + "' is unknown; use a name such as SIGINT or a number up to 64");
        }
        return signal.getAsInt();
    }

    /** A name without a value takes the value from the image, as with Docker. */
    private static void addEnvironment(JsonObject request, List<String> entries) throws ExecutorException {
        Map<String, String> set = new TreeMap<>();
        List<String> unset = new ArrayList<>();
        for (String entry : entries) {
            int equals = entry.indexOf('=');
            if (entry.isEmpty() || equals == 0) {
                throw Refusals.never("environment entry '" + entry + "' is not NAME=value");
            }
            if (equals < 0) {
                unset.add(entry);
            } else {
                set.put(entry.substring(0, equals), entry.substring(equals + 1));
            }
        }
        Json.addUnlessEmpty(request, "env", set);
        Json.addUnlessEmpty(request, "unsetenv", unset);
    }

    private static void addPlace(JsonObject request, ExecutorTask task, String network) throws ExecutorException {
        Workload workload = task.workload();
        if (!Set.of("", "default").contains(workload.isolation())) {
            throw Refusals.never("isolation '" + workload.isolation() + "' is only available on Windows");
        }
        Json.addUnlessEmpty(request, "hostname", workload.hostname());
        Json.addUnlessEmpty(request, "hostadd", hosts(workload.hosts()));
        Json.addUnlessEmpty(request, "dns_server", workload.dns().nameservers());
        Json.addUnlessEmpty(request, "dns_search", workload.dns().search());
        Json.addUnlessEmpty(request, "dns_option", workload.dns().options());
        Json.addUnlessEmpty(request, "sysctl", workload.sysctls());
        if (!task.network().isNone()) {
            request.add("netns", Json.object(Map.of("nsmode", "path", "value", task.network().namespace())));
        } else if (!task.network().predefined().isEmpty()) {
            request.add("netns", Json.object(Map.of("nsmode", task.network().predefined())));
        } else if (!network.isEmpty()) {
            request.add("netns", Json.object(Map.of("nsmode", network)));
        }
        JsonArray ports = new JsonArray();
        for (Port port : task.ports()) {
            JsonObject json = new JsonObject();
            json.addProperty("container_port", port.target());
            json.addProperty("host_port", port.published());
            json.addProperty("protocol", port.protocol().name().toLowerCase(Locale.ROOT));
            ports.add(json);
        }
        if (!ports.isEmpty()) {
            request.add("portmappings", ports);
        }
    }

    static List<String> hosts(List<String> lines) throws ExecutorException {
        List<String> hosts = new ArrayList<>();
        for (String line : lines) {
            List<String> entries = EngineFormats.hosts(line);
            if (entries.isEmpty()) {
                throw Refusals.never("hosts line '" + line + "' is not an address and a name");
            }
            hosts.addAll(entries);
        }
        return hosts;
    }

    private static void addPrivileges(JsonObject request, Workload workload) throws ExecutorException {
        Json.addUnlessEmpty(request, "cap_add", workload.capabilityAdd());
        Json.addUnlessEmpty(request, "cap_drop", workload.capabilityDrop());
        request.addProperty("read_only_filesystem", workload.readOnly());
        Privileges privileges = workload.privileges();
        request.addProperty("no_new_privileges", privileges.noNewPrivileges());
        if (!privileges.credentialSpec().equals(Privileges.CredentialSpec.NONE)) {
            throw Refusals.never("a credential spec is only available on Windows");
        }
        Json.addUnlessEmpty(request, "selinux_opts", EngineFormats.seLinux(privileges.seLinux()));
        if (privileges.appArmor() == Privileges.AppArmor.DISABLED) {
            request.addProperty("apparmor_profile", "unconfined");
        }
        switch (privileges.seccomp().mode()) {
            case DEFAULT -> {
                // the engine's default
            }
            case UNCONFINED -> request.addProperty("seccomp_profile_path", "unconfined");
            case CUSTOM -> throw Refusals.never("Podman takes a custom seccomp profile as a file of the node"
                    + " only; put it into its containers.conf, or use the Docker executor");
        }
    }
}
