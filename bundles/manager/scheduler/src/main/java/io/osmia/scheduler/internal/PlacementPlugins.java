package io.osmia.scheduler.internal;

import io.osmia.api.scheduling.ConstraintEvaluator;
import io.osmia.api.scheduling.NodeFilter;
import io.osmia.api.scheduling.RetryAware;
import io.osmia.api.scheduling.SchedulingStrategy;
import io.osmia.pluginhost.InstalledPlugin;
import io.osmia.pluginhost.PluginCode;
import io.osmia.pluginhost.PluginServices;
import io.osmia.roles.ExecutorValidation;
import io.osmia.scheduler.internal.plugin.ConstraintCompiler;
import io.osmia.scheduler.internal.plugin.PluginSet;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.Constants;
import org.osgi.framework.ServiceReference;
import org.osgi.framework.Version;
import org.osgi.service.component.AnyService;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tracks the installed strategies, evaluators and filters. They may be registered and removed at any time, also in
 * several versions; {@link #current} is always a consistent snapshot.
 */
@Component(service = PlacementPlugins.class)
public final class PlacementPlugins {

    private static final Logger LOG = LoggerFactory.getLogger(PlacementPlugins.class);

    private static final long NO_BUNDLE = -1;

    private final Object lock = new Object();
    // guarded by lock
    private final Map<Long, Registration> registrations = new TreeMap<>();
    private long withheld = NO_BUNDLE;
    private List<Registration> keptFilters = List.of();
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private final List<Runnable> retries = new CopyOnWriteArrayList<>();
    private volatile ConstraintCompiler current = new ConstraintCompiler(PluginSet.EMPTY);

    @Reference(cardinality = ReferenceCardinality.OPTIONAL)
    private volatile @Nullable ExecutorValidation executors;

    /**
     * One registered plugin.
     *
     * @param label name and version, for people
     * @param part adds the plugin to a new {@link PluginSet}
     */
    private record Registration(String label, long bundle, boolean isFilter, Consumer<PluginSet.Builder> part) {}

    @Activate
    public PlacementPlugins() {}

    /** The installed plugins, with the constraints that were compiled with them. */
    ConstraintCompiler current() {
        return current;
    }

    /** The plugins of all other bundles. */
    PluginSet.Builder without(long bundle) {
        PluginSet.Builder builder = new PluginSet.Builder();
        synchronized (lock) {
            registrations.values().stream().filter(one -> one.bundle() != bundle)
                    .forEach(one -> one.part().accept(builder));
        }
        return builder;
    }

    /** Leaves out the plugins of one bundle until {@link #release}, so their tasks wait. Its present filters stay: no task would wait for them. */
    void withhold(long bundle) {
        synchronized (lock) {
            withheld = bundle;
            keptFilters =
                    registrations.values().stream().filter(one -> one.bundle() == bundle && one.isFilter()).toList();
            rebuild();
        }
        listeners.forEach(Runnable::run);
    }

    void release() {
        withhold(NO_BUNDLE);
    }

    Optional<ExecutorValidation.Refused> executorRefusal(ServiceSpec spec) {
        return Optional.ofNullable(executors).flatMap(here -> here.refusal(spec));
    }

    /** Calls the listener after each change, on a thread of the framework. */
    AutoCloseable onChange(Runnable listener) {
        listeners.add(listener);
        return () -> listeners.remove(listener);
    }

    /** Calls the listener when a plugin asks for a retry, on the plugin's thread. */
    AutoCloseable onRetry(Runnable listener) {
        retries.add(listener);
        return () -> retries.remove(listener);
    }

    @Reference(service = AnyService.class, target = PluginServices.STRATEGIES, cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC, policyOption = ReferencePolicyOption.GREEDY)
    void addStrategy(Object strategy, ServiceReference<?> reference) {
        @Nullable InstalledPlugin<SchedulingStrategy> installed =
                installed((SchedulingStrategy) strategy, reference, SchedulingStrategy::name);
        if (installed != null) {
            add("strategy", reference, installed, builder -> builder.strategy(installed));
        }
    }

    void removeStrategy(ServiceReference<?> reference) {
        remove("strategy", reference);
    }

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC, policyOption = ReferencePolicyOption.GREEDY)
    void addEvaluator(ConstraintEvaluator evaluator, ServiceReference<ConstraintEvaluator> reference) {
        @Nullable Set<String> keys = keys(evaluator, reference);
        @Nullable InstalledPlugin<ConstraintEvaluator> installed =
                keys == null ? null : installed(evaluator, reference, any -> bundleName(reference));
        if (keys != null && installed != null) {
            add("constraints", reference, installed, builder -> keys.forEach(key -> builder.evaluator(key, installed)));
        }
    }

    void removeEvaluator(ServiceReference<ConstraintEvaluator> reference) {
        remove("constraints", reference);
    }

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC, policyOption = ReferencePolicyOption.GREEDY)
    void addFilter(NodeFilter filter, ServiceReference<NodeFilter> reference) {
        @Nullable InstalledPlugin<NodeFilter> installed = installed(filter, reference, NodeFilter::name);
        if (installed != null) {
            add("filter", reference, installed, builder -> builder.filter(installed));
        }
    }

    void removeFilter(ServiceReference<NodeFilter> reference) {
        remove("filter", reference);
    }

    private void add(String kind, ServiceReference<?> reference, InstalledPlugin<?> plugin,
            Consumer<PluginSet.Builder> part) {
        if (plugin.plugin() instanceof RetryAware aware) {
            PluginCode.failureOf(() -> aware.retryWith(() -> retries.forEach(Runnable::run)))
                    .ifPresent(e -> LOG.error("{} threw an exception in retryWith, so this plugin cannot make the"
                            + " scheduler retry pending tasks", plugin.label(), e));
        }
        synchronized (lock) {
            registrations.put(plugin.serviceId(), new Registration(plugin.label(),
                    (Long) reference.getProperty(Constants.SERVICE_BUNDLEID), kind.equals("filter"), part));
            rebuild();
        }
        LOG.info("{} {} is registered", kind, plugin.label());
        listeners.forEach(Runnable::run);
    }

    private void remove(String kind, ServiceReference<?> reference) {
        @Nullable Registration gone;
        synchronized (lock) {
            gone = registrations.remove(serviceId(reference));
            rebuild();
        }
        if (gone == null) {
            return;
        }
        LOG.info("{} {} is unregistered", kind, gone.label());
        listeners.forEach(Runnable::run);
    }

    /** Calls no plugin, so it may hold the lock: names and keys were read at registration. */
    private void rebuild() {
        PluginSet.Builder builder = without(withheld);
        keptFilters.forEach(filter -> filter.part().accept(builder));
        current = new ConstraintCompiler(builder.build(), current.blocked());
    }

    private static <T> @Nullable InstalledPlugin<T> installed(
            T plugin, ServiceReference<?> reference, Function<T, String> name) {
        return PluginCode.call(
                () -> new InstalledPlugin<>(plugin, name.apply(plugin), version(reference), serviceId(reference)),
                e -> {
                    LOG.error("{} fails to return its name and is not used", bundleName(reference), e);
                    return null;
                });
    }

    private static @Nullable Set<String> keys(
            ConstraintEvaluator evaluator, ServiceReference<ConstraintEvaluator> reference) {
        return PluginCode.call(() -> evaluator.keys().stream()
                .map(key -> key.toLowerCase(Locale.ROOT))
                .collect(Collectors.toUnmodifiableSet()), e -> {
                    LOG.error("{} fails to return its keys and is not used", bundleName(reference), e);
                    return null;
                });
    }

    private static long serviceId(ServiceReference<?> reference) {
        return (Long) reference.getProperty(Constants.SERVICE_ID);
    }

    /** The reference has no bundle any more while that is being uninstalled. */
    private static Version version(ServiceReference<?> reference) {
        @Nullable Bundle bundle = reference.getBundle();
        return bundle == null ? Version.emptyVersion : bundle.getVersion();
    }

    private static String bundleName(ServiceReference<?> reference) {
        @Nullable Bundle bundle = reference.getBundle();
        return bundle == null ? "a bundle that is gone" : String.valueOf(bundle.getSymbolicName());
    }
}
