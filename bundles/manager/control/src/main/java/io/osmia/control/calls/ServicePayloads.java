package io.osmia.control.calls;

import com.google.protobuf.Message;
import io.osmia.control.Refusal;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.swarmkit.Annotations;
import io.osmia.wire.swarmkit.ConfigReference;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.ResourceReference;
import io.osmia.wire.swarmkit.SecretReference;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Checks that the secrets and configs of a service exist (rule 1.4.15). */
final class ServicePayloads {

    private ServicePayloads() {}

    static Optional<Refusal> missing(View view, ServiceSpec spec) {
        ContainerSpec container = spec.getTask().getContainer();
        return missing(
                view, Table.SECRETS, secret -> secret.getSpec().getAnnotations(),
                container.getSecretsList(), SecretReference::getSecretId, SecretReference::getSecretName)
                .or(() -> missing(
                        view, Table.CONFIGS, config -> config.getSpec().getAnnotations(),
                        container.getConfigsList(), ConfigReference::getConfigId, ConfigReference::getConfigName))
                .or(() -> spec.getTask().getResourceReferencesList().stream()
                        .flatMap(reference -> missing(view, reference).stream())
                        .findFirst());
    }

    private static Optional<Refusal> missing(View view, ResourceReference reference) {
        String id = reference.getResourceId();
        return switch (reference.getResourceType()) {
            case SECRET -> missing(Table.SECRETS, view.get(Table.SECRETS, id) == null ? List.of(id) : List.of());
            case CONFIG -> missing(Table.CONFIGS, view.get(Table.CONFIGS, id) == null ? List.of(id) : List.of());
            default -> Optional.of(Refusal.invalid("resource reference '" + id + "' needs the type SECRET or CONFIG"));
        };
    }

    private static <T extends Message, R> Optional<Refusal> missing(
            View view,
            Table<T> table,
            Function<T, Annotations> annotations,
            List<R> references,
            Function<R, String> id,
            Function<R, String> name) {
        List<String> missing = references.stream()
                .filter(reference -> {
                    @Nullable T found = view.get(table, id.apply(reference));
                    return found == null || !annotations.apply(found).getName().equals(name.apply(reference));
                })
                .map(name)
                .toList();
        return missing(table, missing);
    }

    /**
     * @param missing names or ids of objects that do not exist
     */
    static Optional<Refusal> missing(Table<?> table, List<String> missing) {
        return missing.isEmpty()
                ? Optional.empty()
                : Optional.of(Refusal.invalid(table.kind() + (missing.size() == 1 ? "" : "s") + " not found: "
                        + String.join(", ", missing)));
    }
}
