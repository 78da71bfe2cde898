package io.osmia.monitoring.internal;

import io.osmia.api.notification.Problem;
import io.osmia.settings.ServiceSettings;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.swarmkit.Service;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the stored labels that the API would refuse. Only an earlier leader can have stored one, so other services are never checked. */
final class InvalidLabels {

    /** Problem: a service has an invalid label, which was stored before the label had a meaning. */
    private static final String LABEL_INVALID = "label-invalid";

    private @Nullable List<String> suspects;

    List<Problem> find(View view) {
        if (suspects == null) {
            suspects = view.find(Table.SERVICES, By.ALL).stream().filter(InvalidLabels::isSuspect).map(Service::getId)
                    .toList();
        }
        return suspects.stream().flatMap(id -> Stream.ofNullable(view.get(Table.SERVICES, id)))
                .flatMap(service -> problem(service).stream()).toList();
    }

    private static boolean isSuspect(Service service) {
        return problem(service).isPresent()
                || (service.hasPreviousSpec() && ServiceSettings.TABLE.problem(service.getPreviousSpec()).isPresent());
    }

    private static Optional<Problem> problem(Service service) {
        String name = service.getSpec().getAnnotations().getName();
        return ServiceSettings.TABLE.problem(service.getSpec())
                .map(why -> Problem.warning(LABEL_INVALID, "service", service.getId(), name, "Without effect: " + why)
                        .next("Correct or remove the label.", "osmia service inspect " + name));
    }
}
