package io.osmia.stack.internal.compose;

import io.osmia.settings.ServiceSettings;
import io.osmia.stack.internal.yaml.Findings;
import io.osmia.stack.internal.yaml.Value;
import java.util.Objects;
import java.util.stream.Stream;

/** Refuses a variable that is not set where an empty text has another meaning: without its address, a port is public. */
public final class UnsetVariables {

    private UnsetVariables() {}

    /** @param document after merging, so that a later file or a profile can take such a value away */
    static void check(Value document, Findings findings) {
        for (Value service : document.get("services").map().values()) {
            Stream.of("ports", "volumes").flatMap(key -> service.get(key).list().stream())
                    .forEach(item -> refuse(item, "a port or a mount needs it", findings));
            // A server takes an empty password on its command line for none.
            Stream.of("command", "entrypoint").flatMap(key -> service.get(key).incomplete())
                    .filter(word -> Objects.requireNonNull(word.unset()).isPassword())
                    .forEach(word -> refuse(word, "the command would get an empty password", findings));
            refuse(service.get("image"), "the image needs it", findings);
            service.get("deploy").get("labels").map().values().stream()
                    .filter(label -> ServiceSettings.TABLE.named(label.key()).isPresent())
                    .forEach(label -> refuse(label, label.key() + " needs it", findings));
            Stream.of("network_mode", "user", "read_only")
                    .forEach(key -> refuse(service.get(key), "'" + key + "' needs it", findings));
        }
        document.get("volumes").map().values()
                .forEach(volume -> refuse(volume.without("labels"), "the volume " + volume.key() + " needs it",
                        findings));
    }

    /** Adds a problem if the value uses a variable that is not set. */
    public static void refuse(Value value, String reason, Findings findings) {
        value.incomplete().findFirst().ifPresent(part -> {
            String name = Objects.requireNonNull(part.unset()).name();
            findings.add(part.problem((name.isEmpty() ? "a variable after '$'" : "the variable " + name)
                    + " is not set, and " + reason + "; set it in your environment or in .env, or write ${"
                    + (name.isEmpty() ? "NAME" : name) + ":-} if it may be empty"));
        });
    }
}
