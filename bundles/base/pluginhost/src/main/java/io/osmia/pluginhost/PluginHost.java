package io.osmia.pluginhost;

import io.osmia.roles.PluginDemand;
import io.osmia.roles.PluginFaults;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.framework.ServiceReference;
import org.osgi.framework.ServiceRegistration;
import org.osgi.util.tracker.ServiceTracker;

/**
 * Finds the plugins of one kind in the framework, and calls them under {@link Containment}. {@code osmia plugin ls} names those
 * that are disabled. Nothing is loaded before the first request. Thread-safe; all requests may block, so control loops make them
 * on another thread.
 */
public final class PluginHost<T> implements AutoCloseable {

    /** Time limit for creating a plugin, which loads its classes. */
    private static final Duration CREATION = Duration.ofSeconds(10);

    /** A call into a plugin. */
    @FunctionalInterface
    public interface Call<T, R> {
        R on(T plugin) throws Exception;
    }

    /** @param plugin null if it could not be created, for the reason in {@code failure} */
    private record Created<T>(long bundle, @Nullable InstalledPlugin<T> plugin, String failure) {}

    private final BundleContext context;
    private final Class<T> type;
    private final Function<T, String> nameOf;
    private final WatchedAttempts attempts;
    private final Containment containment = new Containment();
    private final Map<ServiceReference<T>, Created<T>> created = new ConcurrentHashMap<>();
    private final Map<Long, String> notes = new ConcurrentHashMap<>();
    private final ServiceTracker<T, ServiceReference<T>> services;
    private final ServiceTracker<PluginDemand, PluginDemand> demand;
    private final ServiceRegistration<PluginFaults> faults;

    /**
     * @param nameOf asks a plugin for its name; of several with one name, only the newest is used
     * @param timeLimit for one call
     */
    public PluginHost(BundleContext context, Class<T> type, Function<T, String> nameOf, Duration timeLimit) {
        this.context = context;
        this.type = type;
        this.nameOf = nameOf;
        attempts = new WatchedAttempts("plugin-" + type.getSimpleName(), timeLimit);
        demand = new ServiceTracker<>(context, PluginDemand.class, null);
        services = new ServiceTracker<>(context, type, null) {
            @Override
            public ServiceReference<T> addingService(ServiceReference<T> reference) {
                return reference;
            }

            @Override
            public void removedService(ServiceReference<T> reference, ServiceReference<T> same) {
                notes.remove(reference.getProperty(Constants.SERVICE_ID));
                if (created.remove(reference) != null) {
                    context.ungetService(reference);
                }
            }
        };
        demand.open();
        services.open();
        faults = context.registerService(PluginFaults.class, this::troubleOfBundle, null);
    }

    /** All plugins of the kind in the order of their names, also those that are disabled. Loads the shipped ones. */
    public List<InstalledPlugin<T>> all() {
        Optional.ofNullable(demand.getService()).ifPresent(node -> node.loadKind(type));
        return loaded();
    }

    /** Like {@link #all}, without the shipped add-ons that nobody has used or given settings. */
    public List<InstalledPlugin<T>> loaded() {
        Optional.ofNullable(demand.getService()).ifPresent(PluginDemand::awaitStart);
        int changes = services.getTrackingCount();
        Map<String, InstalledPlugin<T>> byName = new TreeMap<>();
        for (ServiceReference<T> reference : services.getTracked().keySet()) {
            Created<T> known = created.get(reference);
            InstalledPlugin<T> plugin = (known == null ? createOnce(reference) : known).plugin();
            if (plugin != null) {
                byName.merge(plugin.name(), plugin, (one, other) -> one.supersedes(other) ? one : other);
            }
        }
        // During an update, the former version may have left before the new one was in the list.
        return changes == services.getTrackingCount() ? List.copyOf(byName.values()) : loaded();
    }

    /** The plugin of this name. Loads the shipped ones if no loaded one has the name. */
    public Optional<InstalledPlugin<T>> named(String name) {
        Predicate<InstalledPlugin<T>> wanted = plugin -> plugin.name().equals(name);
        return loaded().stream().filter(wanted).findFirst().or(() -> all().stream().filter(wanted).findFirst());
    }

    /**
     * The names of loaded jars that declare this kind and offer no plugin: it could not be created, or is just being created
     * anew with other settings.
     */
    public List<String> missing() {
        PluginDemand node = demand.getService();
        Map<Long, String> declared = new TreeMap<>(node == null ? Map.of() : node.loaded(type));
        loaded();
        created.values().stream().filter(one -> one.plugin() != null).forEach(one -> declared.remove(one.bundle()));
        return List.copyOf(declared.values());
    }

    private synchronized Created<T> createOnce(ServiceReference<T> reference) {
        Created<T> known = created.get(reference);
        if (known == null) {
            known = create(reference);
            created.put(reference, known);
            if (services.getService(reference) == null) {
                created.remove(reference); // it has left meanwhile
            }
        }
        return known;
    }

    private Created<T> create(ServiceReference<T> reference) {
        Bundle bundle = reference.getBundle();
        if (bundle == null) {
            return new Created<>(-1, null, "it was removed");
        }
        long id = (Long) reference.getProperty(Constants.SERVICE_ID);
        var unnamed = new InstalledPlugin<>(reference, bundle.getSymbolicName(), bundle.getVersion(), id);
        try (WatchedAttempts creation = new WatchedAttempts("plugin-creation", CREATION)) {
            return new Created<>(bundle.getBundleId(), attempt(creation, unnamed, any -> {
                T plugin = Objects.requireNonNull(context.getService(reference),
                        "its service cannot be created; the node's log has the cause");
                return new InstalledPlugin<>(plugin, Objects.requireNonNull(nameOf.apply(plugin), "its name is null"),
                        bundle.getVersion(), id);
            }), "");
        } catch (PluginFault fault) {
            return new Created<>(bundle.getBundleId(), null, String.valueOf(fault.getMessage()));
        }
    }

    /**
     * Calls the plugin on another thread, and waits. Calls may overlap. Check the answer inside of the call, and catch there
     * the exceptions that are no fault of the plugin.
     *
     * @throws PluginFault if the plugin is disabled; or, counted against it, if the call throws, returns null or is late
     */
    public <R> R call(InstalledPlugin<T> plugin, Call<T, R> call) {
        return counted(plugin, call, containment::count);
    }

    /** The same for a call with the input of a subject, against which a fault counts first. */
    public <R> R call(InstalledPlugin<T> plugin, String subject, Call<T, R> call) {
        return counted(plugin, call, fault -> containment.count(fault, subject));
    }

    private <R> R counted(InstalledPlugin<T> plugin, Call<T, R> call, Consumer<PluginFault> count) {
        if (containment.setAside(plugin)) {
            throw new PluginFault(plugin, "is disabled: " + trouble(plugin).orElse(""), null);
        }
        try {
            R answer = attempt(attempts, plugin, call);
            containment.success(plugin);
            return answer;
        } catch (PluginFault fault) {
            count.accept(fault);
            throw fault;
        }
    }

    private static <P, R> R attempt(Attempts attempts, InstalledPlugin<P> plugin, Call<P, R> call) {
        return attempts.run(tracker -> tracker.ask(plugin,
                () -> Objects.requireNonNull(call.on(plugin.plugin()), "the plugin returned null")));
    }

    /** The count of faults, for calls that the owner makes by itself. */
    public Containment containment() {
        return containment;
    }

    /** See {@link Containment#trouble}. */
    public Optional<String> trouble(InstalledPlugin<T> plugin) {
        return containment.trouble(plugin.serviceId());
    }

    /** Lets {@code osmia plugin ls} show a text for a plugin that is not disabled. An empty text ends that. */
    public void note(InstalledPlugin<T> plugin, String text) {
        notes.compute(plugin.serviceId(), (id, former) -> text.isEmpty() ? null : text);
    }

    private Optional<String> troubleOfBundle(long bundle) {
        return created.values().stream()
                .filter(one -> one.bundle() == bundle)
                .flatMap(one -> one.plugin() == null ? Stream.of(one.failure())
                        : Stream.concat(trouble(one.plugin()).stream(),
                                Stream.ofNullable(notes.get(one.plugin().serviceId()))))
                .findFirst();
    }

    @Override
    public void close() {
        faults.unregister();
        services.close();
        demand.close();
        attempts.close();
    }
}
