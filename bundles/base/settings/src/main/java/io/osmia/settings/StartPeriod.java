package io.osmia.settings;

import io.osmia.model.DataClaims;
import io.osmia.model.ExecutorNeed;
import io.osmia.wire.Times;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import java.time.Duration;

/**
 * A database that is stopped during its initialization comes back healthy, with half of its tables. And Compose never stops an
 * unhealthy container, so the health checks of its files do not allow for any long start.
 */
public final class StartPeriod {

    private static final Duration WITH_DATA = Duration.ofHours(24);
    private static final Duration WITHOUT_DATA = Duration.ofMinutes(5);

    private StartPeriod() {}

    /** The container of the task with a start period of at least {@link ServiceSettings#START_PERIOD}. */
    public static ContainerSpec extended(ContainerSpec container, Task task) {
        Duration least = least(task);
        if (least.isZero() || least.compareTo(Times.of(container.getHealthcheck().getStartPeriod())) <= 0) {
            return container;
        }
        return container.toBuilder()
                .setHealthcheck(container.getHealthcheck().toBuilder().setStartPeriod(Times.of(least))).build();
    }

    private static Duration least(Task task) {
        ServiceSpec service = ServiceSpec.newBuilder().setAnnotations(task.getServiceAnnotations()).build();
        if (ServiceSettings.START_PERIOD.isSet(service) || ExecutorNeed.of(task.getSpec()).hostProcess()) {
            return ServiceSettings.START_PERIOD.find(service).orElse(Duration.ZERO);
        }
        if (ServiceSettings.COMPOSE.isSet(service)) {
            return NamedVolumes.anyWritten(task.getSpec(), true) ? WITH_DATA : WITHOUT_DATA;
        }
        return DataClaims.of(task).getInitializes() ? WITH_DATA : Duration.ZERO;
    }
}
