package io.osmia.stack.internal.translate;

import io.osmia.client.text.Amount;
import io.osmia.settings.ServiceSettings;
import io.osmia.settings.Setting;
import io.osmia.stack.internal.compose.LongForms;
import io.osmia.stack.internal.yaml.Findings;
import io.osmia.stack.internal.yaml.Value;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Translates the keys of a service for its limits, its access to the machine, and its program. */
final class ContainerKeys {

    private static final Map<String, String> MOVED = Map.of(
            "cpus", "deploy/resources/limits/cpus",
            "mem_limit", "deploy/resources/limits/memory",
            "pids_limit", "deploy/resources/limits/pids",
            "mem_reservation", "deploy/resources/reservations/memory",
            "scale", "deploy/replicas");

    private static final String LITERAL_BRACES = "{{\"{{\"}}";

    /** An action with a field or a function of Osmia's templates. */
    private static final Pattern OWN_TEMPLATE = Pattern.compile(Pattern.quote(LITERAL_BRACES)
            + "|\\{\\{[^{}]{0,200}?(?<!\\w)(secret\\s+\"|\\.(Service|Node|Task)\\.(ID|Name|Labels|Hostname|Platform|Slot)\\b)");

    private ContainerKeys() {}

    static Value translate(Value service, Findings findings) {
        Value result = withLimits(service)
                .change("environment", variables -> variables.changeEach(ContainerKeys::literal))
                .append("volumes", service.get("tmpfs").list().stream().map(entry -> tmpfs(entry, findings)).toList());
        if (service.has("platform") && !service.has("build")) {
            findings.harmless(service.get("platform"), "platform");
        }
        // In a spec, an empty entrypoint means that of the image.
        if (service.has("entrypoint") && String.join("", service.get("entrypoint").texts()).isEmpty()) {
            result = result.put(service.get("command").named("entrypoint")).without("command");
        }
        result = label(result, "shm_size", ServiceSettings.SHM_SIZE, size -> size.parse(Amount::bytes).toString());
        result = label(result, "privileged", ServiceSettings.PRIVILEGED, flag -> flag.isTrue() ? "true" : "");
        result = label(result, "pid", ServiceSettings.PID, ContainerKeys::namespace);
        result = label(result, "ipc", ServiceSettings.IPC, ContainerKeys::namespace);
        return label(result, "devices", ServiceSettings.DEVICES,
                devices -> devices.list().stream().map(ContainerKeys::device).collect(Collectors.joining(",")));
    }

    /** Moves the limits below {@code deploy}. */
    static Value withLimits(Value service) {
        Value result = service;
        for (Map.Entry<String, String> moved : MOVED.entrySet()) {
            result = result.byDefault(moved.getValue(), service.get(moved.getKey()));
        }
        return result;
    }

    /** @param value gives an empty text for no label */
    private static Value label(Value service, String key, Setting<?> setting, Function<Value, String> value) {
        String text = service.has(key) ? value.apply(service.get(key)) : "";
        return text.isEmpty() ? service : service.byDefault("labels/" + setting.key(), service.get(key).with(text));
    }

    private static String namespace(Value mode) {
        return switch (mode.text()) {
            case "host" -> "host";
            case "", "private", "shareable" -> "";
            default -> throw mode.problem("a service cannot have '" + mode.key() + ": " + mode.text()
                    + "'; use 'host', or run 'docker compose up' at the cluster's socket");
        };
    }

    private static String device(Value device) {
        String text = device.isMap() ? Stream.of("source", "target", "permissions").filter(device::has)
                .map(key -> device.get(key).text()).collect(Collectors.joining(":")) : device.text();
        return text.replaceAll("/(:|$)", "$1");
    }

    private static Value literal(Value variable) {
        if (variable.isBoolean()) {
            return variable.with(variable.text().toLowerCase(Locale.ROOT));
        }
        return !variable.text("").contains("{{") || OWN_TEMPLATE.matcher(variable.text()).find() ? variable
                : variable.with(variable.text().replace("{{", LITERAL_BRACES));
    }

    /** Turns an entry such as {@code /run:size=64m,mode=755} into a mount. */
    private static Value tmpfs(Value entry, Findings findings) {
        String[] parts = entry.text().split(":", 2);
        Value mount = entry.with(null).put("type", "tmpfs").put("target", parts[0]);
        for (String option : parts.length == 2 ? parts[1].split(",", -1) : new String[0]) {
            String value = option.substring(option.indexOf('=') + 1);
            mount = switch (option.split("=", 2)[0]) {
                case "", "rw", "noexec", "nosuid", "nodev", "noatime", "relatime" -> mount;
                case "ro" -> mount.put("read_only", true);
                case "exec" -> mount.byDefault("tmpfs/options", "exec");
                case "size" -> mount.byDefault("tmpfs/size", value);
                case "mode" -> mount.byDefault("tmpfs/mode", LongForms.mode(entry.with(value)));
                case "uid", "gid" -> {
                    findings.warn(entry,
                            "a tmpfs cannot have an owner, so all users of the container may write to " + parts[0]);
                    yield mount.put(mount.get("tmpfs").put("mode", 01777));
                }
                default -> throw entry
                        .problem("a tmpfs cannot have the option '" + option + "'; it takes size, mode, exec and ro");
            };
        }
        return mount;
    }
}
