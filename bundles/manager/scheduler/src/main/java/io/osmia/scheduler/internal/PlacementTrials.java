package io.osmia.scheduler.internal;

import io.osmia.api.scheduling.ConstraintEvaluator;
import io.osmia.api.scheduling.NodeFilter;
import io.osmia.api.scheduling.SchedulingStrategy;
import io.osmia.pluginhost.CallTracker;
import io.osmia.pluginhost.Containment;
import io.osmia.pluginhost.InstalledPlugin;
import io.osmia.pluginhost.PluginCode;
import io.osmia.pluginhost.PluginFault;
import io.osmia.pluginhost.PluginServices;
import io.osmia.pluginhost.WatchedAttempts;
import io.osmia.roles.PluginTrials;
import io.osmia.roles.ReadBarrier;
import io.osmia.scheduler.internal.plugin.BlockedEvaluators;
import io.osmia.scheduler.internal.plugin.ConstraintCompiler;
import io.osmia.scheduler.internal.plugin.PluginSet;
import io.osmia.store.Store;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.osmia.PluginImpact;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.framework.ServiceReference;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;

/** Tries changed strategies, evaluators and filters against the tasks of the cluster. Each manager does, since it may lead later. */
@Component(service = PluginTrials.class)
public final class PlacementTrials implements PluginTrials {
    private static final List<Class<?>> KINDS =
            List.of(SchedulingStrategy.class, ConstraintEvaluator.class, NodeFilter.class);

    private final WatchedAttempts attempts = new WatchedAttempts("trial-plugins", Duration.ofSeconds(2));
    private final Containment blocked = new Containment();
    private final BundleContext context;
    private final PlacementPlugins plugins;
    private final Store store;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL)
    private volatile @Nullable ReadBarrier barrier;

    @Activate
    public PlacementTrials(BundleContext context, @Reference PlacementPlugins plugins, @Reference Store store) {
        this.context = context;
        this.plugins = plugins;
        this.store = store;
    }

    @Override
    public boolean covers(Class<?> serviceType) {
        return KINDS.contains(serviceType);
    }

    @Override
    public Optional<PluginTrials.Trial> begin(long former) {
        // A follower may lack the change that was made for this plugin. Without a leader, its own state has to do.
        if (barrier instanceof ReadBarrier reads) {
            reads.linearizable().copy().orTimeout(2, TimeUnit.SECONDS).handle((_, _) -> true).join();
        }
        View view = store.view();
        return view.count(Table.TASKS) == 0 ? Optional.empty() : Optional.of(new Comparison(view, former));
    }

    /** Repeats the survey without each plugin that blocks. */
    private SortedMap<String, PluginImpact> survey(View view, Function<CallTracker, PluginSet> set) {
        BlockedEvaluators evaluators = plugins.current().blocked();
        while (true) {
            try {
                return attempts.run(tracker -> new PlacementSurvey(view,
                        new ConstraintCompiler(set.apply(tracker), evaluators), blocked, tracker).impacts());
            } catch (PluginFault fault) {
                evaluators.note(fault);
                blocked.count(fault);
            }
        }
    }

    /** The tasks of one view, before and after a change. */
    private final class Comparison implements PluginTrials.Trial {
        private final View view;
        private final long former;
        private final SortedMap<String, PluginImpact> before;
        private boolean withholds;

        Comparison(View view, long former) {
            this.view = view;
            this.former = former;
            this.before = survey(view, _ -> plugins.current().plugins());
        }

        @Override
        public List<PluginImpact> impacts(long candidate) {
            // The registry hides the services of a candidate, but its bundle lists them.
            List<ServiceReference<?>> services = Stream.ofNullable(context.getBundle(candidate))
                    .flatMap(bundle -> Stream.ofNullable(bundle.getRegisteredServices())).flatMap(Arrays::stream)
                    .toList();
            try {
                return survey(view, tracker -> with(services, tracker)).entrySet().stream()
                        .filter(after -> isWorse(after.getValue(), before.get(after.getKey()))).map(Map.Entry::getValue)
                        .toList();
            } finally {
                services.forEach(context::ungetService);
            }
        }

        private static boolean isWorse(PluginImpact after, @Nullable PluginImpact before) {
            return before == null || after.getEffectValue() > before.getEffectValue()
                    || (before.getTemporary() && !after.getTemporary());
        }

        private PluginSet with(List<ServiceReference<?>> services, CallTracker tracker) {
            PluginSet.Builder set = plugins.without(former);
            for (ServiceReference<?> service : services) {
                if (service.getBundle() instanceof Bundle bundle) {
                    InstalledPlugin<ServiceReference<?>> unnamed =
                            new InstalledPlugin<>(service, bundle.getSymbolicName(), bundle.getVersion(),
                                    (Long) service.getProperty(Constants.SERVICE_ID));
                    if (!blocked.setAside(unnamed)) {
                        tracker.call(unnamed, () -> add(set, unnamed));
                    }
                }
            }
            return set.build();
        }

        @Override
        public void withhold() {
            withholds = true;
            plugins.withhold(former);
        }

        @Override
        public void close() {
            if (withholds) {
                plugins.release();
            }
        }
    }

    private PluginSet.Builder add(PluginSet.Builder set, InstalledPlugin<ServiceReference<?>> service) {
        return PluginCode.call(() -> {
            Object plugin = context.getService(service.plugin());
            if (plugin instanceof SchedulingStrategy strategy
                    && PluginServices.isOfKind(service.plugin(), SchedulingStrategy.class)) {
                set.strategy(named(strategy, strategy.name(), service));
            }
            if (plugin instanceof NodeFilter filter && PluginServices.isOfKind(service.plugin(), NodeFilter.class)) {
                set.filter(named(filter, filter.name(), service));
            }
            if (plugin instanceof ConstraintEvaluator evaluator
                    && PluginServices.isOfKind(service.plugin(), ConstraintEvaluator.class)) {
                evaluator.keys().forEach(
                        key -> set.evaluator(key.toLowerCase(Locale.ROOT), named(evaluator, service.name(), service)));
            }
            return set;
        }, _ -> set); // the scheduler would not use a plugin without a name either
    }

    private static <T> InstalledPlugin<T> named(T plugin, String name, InstalledPlugin<?> service) {
        return new InstalledPlugin<>(plugin, name, service.version(), service.serviceId());
    }

    @Deactivate
    void close() {
        attempts.close();
    }
}
