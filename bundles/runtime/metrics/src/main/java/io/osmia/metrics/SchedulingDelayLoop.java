package io.osmia.metrics;

import static io.osmia.settings.node.NodeSetting.LISTEN_METRICS;
import io.osmia.roles.Clock;
import io.osmia.roles.Leadership;
import io.osmia.settings.node.NodeSettings;
import io.osmia.store.Store;
import io.osmia.store.loop.StoreLoop;
import org.jspecify.annotations.Nullable;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/** Feeds the {@link SchedulingDelay} while this manager leads and serves metrics. */
@Component(service = {})
public final class SchedulingDelayLoop {

    private final @Nullable StoreLoop loop;

    /** @param leadership only leaders measure, so that the numbers of all managers can be added up */
    @Activate
    public SchedulingDelayLoop(
            @Reference NodeSettings settings,
            @Reference Leadership leadership,
            @Reference Store store,
            @Reference Clock clock,
            @Reference SchedulingDelay delay) {
        loop = settings.get(LISTEN_METRICS).isEmpty()
                ? null
                : new StoreLoop("scheduling-delay", store, clock, delay).start();
    }

    @Deactivate
    void deactivate() {
        if (loop != null) {
            loop.close();
        }
    }
}
