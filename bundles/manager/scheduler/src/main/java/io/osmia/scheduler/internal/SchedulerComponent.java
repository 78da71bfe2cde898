package io.osmia.scheduler.internal;

import io.osmia.pluginhost.WatchedAttempts;
import io.osmia.roles.Clock;
import io.osmia.roles.Leadership;
import io.osmia.roles.PluginFaults;
import io.osmia.store.Store;
import io.osmia.store.loop.Reconciliation;
import io.osmia.store.loop.StoreLoop;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.framework.ServiceReference;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/** Runs the scheduler on the leader. */
@Component(immediate = true)
public final class SchedulerComponent implements PluginFaults {

    /** Time limit for one call of a plugin. */
    private static final Duration CALL_LIMIT = Duration.ofSeconds(2);

    private final WatchedAttempts attempts = new WatchedAttempts("scheduler-plugins", CALL_LIMIT);
    private final BundleContext context;
    private final PlacementPlugins plugins;
    private final Scheduler scheduler;
    private final StoreLoop loop;
    private final AutoCloseable listening;
    private final AutoCloseable retrying;
    /** Keeps a plugin that asks in a loop from filling the queue. */
    private final AtomicBoolean retryPosted = new AtomicBoolean();

    @Activate
    public SchedulerComponent(
            BundleContext context,
            @Reference Leadership leadership,
            @Reference Store store,
            @Reference Clock clock,
            @Reference PlacementPlugins plugins,
            @Reference LoadCache loads) {
        this.context = context;
        this.plugins = plugins;
        scheduler = new Scheduler(plugins::current, attempts, clock.running()::now, loads.notifying(this::retry));
        loop = new StoreLoop("scheduler", store, clock, new Reconciliation(store, leadership.term(), scheduler));
        listening = plugins.onChange(this::retry);
        retrying = plugins.onRetry(this::retrySoon);
        loop.start();
    }

    private void retrySoon() {
        if (retryPosted.compareAndSet(false, true)) {
            loop.post(() -> {
                retryPosted.set(false);
                scheduler.retryRequested();
            });
        }
    }

    private void retry() {
        loop.post(scheduler::inputsChanged);
    }

    @Override
    public Optional<String> trouble(long bundle) {
        @Nullable Bundle plugin = context.getBundle(bundle);
        ServiceReference<?> @Nullable [] services = plugin == null ? null : plugin.getRegisteredServices();
        return services == null
                ? Optional.empty()
                : Arrays.stream(services)
                        .map(service -> (Long) service.getProperty(Constants.SERVICE_ID))
                        .flatMap(id -> scheduler.trouble(id).or(() -> plugins.current().blocked().trouble(id)).stream())
                        .findFirst();
    }

    @Deactivate
    public void close() throws Exception {
        listening.close();
        retrying.close();
        loop.close();
        attempts.close();
    }
}
