package io.osmia.executor.docker.internal;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.osmia.api.executor.Driver;
import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.ExecutorTask;
import io.osmia.api.executor.HealthCheck;
import io.osmia.api.executor.Port;
import io.osmia.api.executor.Privileges;
import io.osmia.api.executor.Workload;
import io.osmia.executor.shared.engine.EngineFormats;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The request that creates a task's container (rules 6.15.2 to 6.15.10). It is computed from the task alone, without
 * calls to the engine.
 *
 * @param name name of the container
 * @param image image reference with a tag or digest
 * @param body body of the request
 * @param needs oldest API version that supports all fields
 * @param why the field that needs this version
 */
record ContainerRequest(String name, String image, ObjectNode body, ApiVersion needs, String why) {

    private static final Pattern NAME = Pattern.compile("[a-zA-Z0-9][a-zA-Z0-9_.-]{0,250}");
    private static final Pattern ID = Pattern.compile("[a-zA-Z0-9][a-zA-Z0-9_.-]{0,127}");
    private static final Pattern IMAGE = Pattern.compile("[A-Za-z0-9][A-Za-z0-9._/:@-]{0,1023}");

    /** Length of the scheduling period to which a processor limit refers. */
    private static final long CPU_PERIOD_MICROS = 100_000;

    /**
     * @throws ExecutorException when no engine can run the task
     */
    static ContainerRequest of(ExecutorTask task, String specDigest) throws ExecutorException {
        Workload workload = task.workload();
        check(task);
        ObjectNode body = Engine.JSON.createObjectNode();
        String image = withTag(workload.image());
        body.put("Image", image);
        text(body, "User", workload.user());
        text(body, "WorkingDir", workload.dir());
        text(body, "StopSignal", workload.stopSignal());
        // For the stops that the engine makes by itself, at its own end.
        body.put("StopTimeout",
                Math.clamp(workload.stopGracePeriod().plusMillis(999).toSeconds(), 0, Integer.MAX_VALUE));
        if (!workload.command().isEmpty()) {
            strings(body, "Entrypoint", workload.command());
        }
        strings(body, "Cmd", workload.args());
        strings(body, "Env", task.environment());
        strings(body, "Labels", Labels.of(task, specDigest));
        flag(body, "Tty", workload.tty());
        flag(body, "OpenStdin", workload.openStdin());
        // The program of 'stack run' has to see the end of its client's input.
        flag(body, "StdinOnce", workload.labels().containsKey("osmia.stack.run"));
        healthCheck(body, workload.healthCheck());
        hostConfig(body, task);
        RequiredApi needs = RequiredApi.of(workload);
        return new ContainerRequest(task.name(), image, body, needs.version(), needs.field());
    }

    /** Gives the container of a task with networks its own namespace, in place of that of a pause container. */
    void useHook(ExecutorTask task) {
        ObjectNode host = body.withObjectProperty("HostConfig").put("NetworkMode", "none");
        text(body, "Hostname", task.workload().hostname());
        extraHosts(host, task);
        HostAccessFields.request(host, "cdi", List.of(NetworkHook.DEVICE));
    }

    private static void check(ExecutorTask task) throws ExecutorException {
        Workload workload = task.workload();
        if (!isName(task.name())) {
            throw refused(task,
                    "its name '" + task.name() + "' is not valid for a container; use letters, digits, '_', "
                            + "'.' and '-'");
        }
        if (!ID.matcher(task.id()).matches()) {
            throw refused(task, "its id is invalid");
        }
        if (!isImage(workload.image())) {
            throw refused(task, workload.image().isEmpty()
                    ? "no image"
                    : "'" + workload.image() + "' is not a valid image reference");
        }
        for (String entry : workload.env()) {
            if (entry.indexOf('\0') >= 0 || entry.isEmpty() || entry.startsWith("=")) {
                throw refused(task, "environment entry '" + entry + "' has no name");
            }
        }
        for (String line : workload.hosts()) {
            if (EngineFormats.hosts(line).isEmpty()) {
                throw refused(task, "hosts entry '" + line + "' is not an address followed by names");
            }
        }
        if (task.resources().swapBytes().orElse(-1) >= 0 && task.resources().limits().memoryBytes() == 0) {
            throw refused(task, "a swap limit needs a memory limit");
        }
    }

    /** Checks the syntax, because parts of the reference become parts of the engine's URLs. */
    private static boolean isImage(String image) {
        return IMAGE.matcher(image).matches() && !image.contains("..") && !image.contains("//");
    }

    static boolean isName(String name) {
        return NAME.matcher(name).matches();
    }

    static ExecutorException refused(ExecutorTask task, String why) {
        return ExecutorException.permanent("docker: task " + task.id() + ": " + why);
    }

    /** Adds the default tag; without a tag the engine would pull all tags. */
    static String withTag(String image) {
        boolean tagged = image.indexOf(':', image.lastIndexOf('/') + 1) >= 0;
        return tagged || image.contains("@") ? image : image + ":latest";
    }

    private static void hostConfig(ObjectNode body, ExecutorTask task) throws ExecutorException {
        Workload workload = task.workload();
        ObjectNode host = body.putObject("HostConfig");
        resources(host, task);
        Mounts.put(host, task);
        connection(body, host, task);
        flag(host, "ReadonlyRootfs", workload.readOnly());
        workload.init().ifPresent(init -> host.put("Init", init));
        if (!workload.isolation().equals("default")) {
            text(host, "Isolation", workload.isolation());
        }
        strings(host, "GroupAdd", workload.groups());
        strings(host, "CapAdd", workload.capabilityAdd());
        strings(host, "CapDrop", workload.capabilityDrop());
        strings(host, "Sysctls", workload.sysctls());
        privileges(host, task);
        HostAccessFields.put(host, workload.privileges().host());
        if (!task.logDriver().equals(Driver.NONE)) {
            ObjectNode log = host.putObject("LogConfig");
            text(log, "Type", task.logDriver().name());
            strings(log, "Config", task.logDriver().options());
        }
    }

    private static void connection(ObjectNode body, ObjectNode host, ExecutorTask task) {
        Workload workload = task.workload();
        if (!task.network().isNone()) {
            // The engine does not allow the other settings here; those that still matter are in PauseContainer.
            host.put("NetworkMode", "container:" + PauseContainer.name(task.name()));
            return;
        }
        text(host, "NetworkMode", task.network().predefined());
        text(body, "Hostname", workload.hostname());
        ports(body, host, task.ports());
        strings(host, "Dns", workload.dns().nameservers());
        strings(host, "DnsSearch", workload.dns().search());
        strings(host, "DnsOptions", workload.dns().options());
        extraHosts(host, task);
    }

    /** Only limits: reservations concern the scheduler (rule 6.15.9). */
    private static void resources(ObjectNode host, ExecutorTask task) {
        Workload workload = task.workload();
        long memory = task.resources().limits().memoryBytes();
        number(host, "Memory", memory);
        // The engine expects the sum of memory and swap.
        task.resources().swapBytes().ifPresent(swap -> host.put("MemorySwap", swap < 0 ? -1 : memory + swap));
        long swappiness = task.resources().memorySwappiness().orElse(-1);
        if (swappiness >= 0) { // otherwise the engine's default applies; an explicit value would cause a warning on engines without support
            host.put("MemorySwappiness", swappiness);
        }
        long nanos = task.resources().limits().nanoCpus();
        if (nanos > 0) {
            host.put("CpuPeriod", CPU_PERIOD_MICROS);
            host.put("CpuQuota", nanos / (1_000_000_000 / CPU_PERIOD_MICROS));
        }
        number(host, "PidsLimit", workload.pidsLimit());
        number(host, "OomScoreAdj", workload.oomScoreAdj());
        if (!workload.ulimits().isEmpty()) {
            ArrayNode ulimits = host.putArray("Ulimits");
            for (Workload.Ulimit limit : workload.ulimits()) {
                ulimits.addObject()
                        .put("Name", limit.name())
                        .put("Soft", limit.soft())
                        .put("Hard", limit.hard());
            }
        }
    }

    private static void ports(ObjectNode body, ObjectNode host, List<Port> ports) {
        if (ports.isEmpty()) {
            return;
        }
        ObjectNode exposed = body.putObject("ExposedPorts");
        ObjectNode bindings = host.putObject("PortBindings");
        for (Port port : ports) {
            String inside = EngineFormats.portKey(port);
            exposed.putObject(inside);
            ArrayNode list =
                    bindings.get(inside) instanceof ArrayNode already ? already : bindings.putArray(inside);
            list.addObject()
                    .put("HostPort", port.published() == 0 ? "" : Integer.toString(port.published()));
        }
    }

    static void extraHosts(ObjectNode host, ExecutorTask task) {
        strings(host, "ExtraHosts",
                task.workload().hosts().stream().flatMap(line -> EngineFormats.hosts(line).stream()).toList());
    }

    private static void privileges(ObjectNode host, ExecutorTask task) throws ExecutorException {
        Privileges privileges = task.workload().privileges();
        ArrayNode options = Engine.JSON.createArrayNode();
        if (privileges.noNewPrivileges()) {
            options.add("no-new-privileges");
        }
        if (privileges.appArmor() == Privileges.AppArmor.DISABLED) {
            options.add("apparmor=unconfined");
        }
        switch (privileges.seccomp().mode()) {
            case UNCONFINED -> options.add("seccomp=unconfined");
            case CUSTOM -> options.add("seccomp=" + privileges.seccomp().profile());
            case DEFAULT -> {
                // The engine's default applies.
            }
        }
        EngineFormats.seLinux(privileges.seLinux()).forEach(option -> options.add("label=" + option));
        Privileges.CredentialSpec credentials = privileges.credentialSpec();
        if (!credentials.config().isEmpty()) {
            throw refused(task, "a credential spec in a config is not supported; use a file or the registry");
        }
        if (!credentials.file().isEmpty()) {
            options.add("credentialspec=file://" + credentials.file());
        }
        if (!credentials.registry().isEmpty()) {
            options.add("credentialspec=registry://" + credentials.registry());
        }
        if (!options.isEmpty()) {
            host.set("SecurityOpt", options);
        }
    }

    private static void healthCheck(ObjectNode body, HealthCheck check) {
        if (check.equals(HealthCheck.INHERITED)) {
            return;
        }
        ObjectNode health = body.putObject("Healthcheck");
        strings(health, "Test", check.test());
        nanos(health, "Interval", check.interval());
        nanos(health, "Timeout", check.timeout());
        number(health, "Retries", check.retries());
        nanos(health, "StartPeriod", check.startPeriod());
        nanos(health, "StartInterval", check.startInterval());
    }

    private static void nanos(ObjectNode node, String field, Duration value) {
        if (!value.isZero()) {
            node.put(field, value.toNanos());
        }
    }

    private static void number(ObjectNode node, String field, long value) {
        if (value != 0) {
            node.put(field, value);
        }
    }

    static void flag(ObjectNode node, String field, boolean value) {
        if (value) {
            node.put(field, true);
        }
    }

    static void text(ObjectNode node, String field, String value) {
        if (!value.isEmpty()) {
            node.put(field, value);
        }
    }

    static void strings(ObjectNode node, String field, Collection<String> values) {
        if (!values.isEmpty()) {
            ArrayNode array = node.putArray(field);
            values.forEach(array::add);
        }
    }

    static void strings(ObjectNode node, String field, Map<String, String> values) {
        if (!values.isEmpty()) {
            ObjectNode object = node.putObject(field);
            values.forEach(object::put);
        }
    }
}
