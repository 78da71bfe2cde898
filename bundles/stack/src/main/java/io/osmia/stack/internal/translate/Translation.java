package io.osmia.stack.internal.translate;

import io.osmia.model.SecretVariables;
import io.osmia.settings.ServiceSettings;
import io.osmia.stack.internal.spec.Namespace;
import io.osmia.stack.internal.yaml.Findings;
import io.osmia.stack.internal.yaml.Value;
import io.osmia.stack.model.StackInput;
import java.util.HashSet;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Collectors;

/** Gives a document the keys with which a stack behaves as the project does under Compose. It needs no cluster. */
public final class Translation {

    private Translation() {}

    public static Value of(Value project, Namespace namespace, StackInput input, Findings findings) {
        Value keys = project.change("services", services -> findings.changeEach(services,
                service -> withRestart(withStartPeriod(ContainerKeys.translate(service, findings)), services)
                        .byDefault("deploy/labels/" + ServiceSettings.COMPOSE.key(), "true")));
        findings.throwIfAny();
        Value result =
                new NetworkKeys(namespace, input, findings).translate(new VolumeKeys(namespace, input).translate(keys));
        findings.throwIfAny();
        return withoutUnused(withoutUnused(result, "secrets"), "configs");
    }

    /** Translates only the keys that confine or size a service, which a stack file may have too. */
    public static Value ofProtections(Value stack, Namespace namespace, StackInput input, Findings findings) {
        Value result = new NetworkKeys(namespace, input, findings)
                .confine(stack.change("services", services -> services.changeEach(ContainerKeys::withLimits)));
        findings.throwIfAny();
        return result;
    }

    /** Sets the start period to 0 if the file asks for automatic rollbacks, which rely on the limits of its health check. */
    private static Value withStartPeriod(Value service) {
        return service.get("deploy").get("update_config").get("failure_action").text("").equals("rollback")
                ? service.byDefault("deploy/labels/" + ServiceSettings.START_PERIOD.key(), "0s")
                : service;
    }

    private static Value withRestart(Value service, Value services) {
        Set<String> awaited =
                services.map().values().stream().map(other -> other.get("depends_on").map().get(service.key()))
                        .filter(Objects::nonNull).map(dependency -> dependency.get("condition").text("service_started"))
                        .collect(Collectors.toSet());
        String restart = service.get("restart").text("");
        boolean never = restart.matches("no|false");
        // As a job, a server would keep the services that depend on it waiting for its end.
        boolean job = awaited.contains("service_completed_successfully")
                || (never && awaited.isEmpty() && !service.has("ports") && !service.has("expose")
                        && !service.has("healthcheck")
                        && !service.get("deploy").get("labels").has(ServiceSettings.ROUTE.key()));
        Value result = job ? service.byDefault("deploy/mode", "replicated-job") : service;
        if (service.get("deploy").has("restart_policy") || !(never || restart.isEmpty())) {
            return result;
        }
        return result.without("restart").byDefault("deploy/restart_policy/condition",
                never || job ? "none" : "on-failure");
    }

    /** Drops the secrets or configs that no active service uses. Compose does not open their files either. */
    private static Value withoutUnused(Value document, String section) {
        Set<String> used = new HashSet<>();
        for (Value service : document.get("services").map().values()) {
            service.get(section).list().forEach(reference -> used.add(reference.get("source").text()));
            service.get("environment").textMap().values()
                    .forEach(value -> used.addAll(SecretVariables.names("=" + value)));
        }
        return document.change(section,
                definitions -> definitions.filter(definition -> used.contains(definition.key())));
    }
}
