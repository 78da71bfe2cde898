package io.osmia.plugins.internal.framework;

import io.osmia.pluginhost.PluginCode;
import io.osmia.pluginhost.PluginServices;
import io.osmia.pluginhost.checks.Flaw;
import io.osmia.plugins.internal.framework.TimeLimit.Failure;
import io.osmia.plugins.internal.jar.PluginKind;
import java.util.Arrays;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleEvent;
import org.osgi.framework.ServiceEvent;
import org.osgi.framework.ServiceReference;
import org.osgi.framework.ServiceRegistration;
import org.osgi.framework.SynchronousBundleListener;
import org.osgi.framework.hooks.service.EventListenerHook;
import org.osgi.framework.hooks.service.FindHook;
import org.osgi.framework.hooks.service.ListenerHook.ListenerInfo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the checks of its {@link PluginKind} on each service of a new bundle. Service hooks hide these services from
 * other bundles, so the scheduler keeps using the former version.
 */
final class InstallChecks implements AutoCloseable, EventListenerHook, FindHook, SynchronousBundleListener {

    private static final Logger LOG = LoggerFactory.getLogger(InstallChecks.class);

    static final String NOT_CREATED = "its service cannot be created; the node's log has the cause";
    private static final String LEFT_BEHIND = "; if it never returns, its thread stays until the node is restarted";

    private final BundleContext context;
    private final Bundle candidate;
    private final ServiceRegistration<?> hooks;
    private final AtomicBoolean over = new AtomicBoolean();

    /** @param candidate must not be started yet */
    InstallChecks(BundleContext context, Bundle candidate) {
        this.context = context;
        this.candidate = candidate;
        this.hooks = context.registerService(
                new String[] {EventListenerHook.class.getName(), FindHook.class.getName()}, this, null);
    }

    /** Why a service of the started bundle must not be used. */
    Optional<Failure> failure(TimeLimit timeLimit) {
        AtomicReference<@Nullable Flaw> flaw = new AtomicReference<>();
        Optional<String> why = timeLimit.run("finish", () -> flaw().ifPresent(flaw::set))
                .map(failure -> failure.failure() + (failure.temporary() ? LEFT_BEHIND : ""))
                .or(() -> Optional.ofNullable(flaw.get()).map(Flaw::summary));
        if (why.isEmpty()) {
            LOG.info("plugin bundle {} {} has passed its checks (services: {})", candidate.getSymbolicName(),
                    candidate.getVersion(), services().count());
        }
        // Not marked as a timeout, which would be retried: each retry could abandon another thread.
        return why.map(text -> new Failure(text, false));
    }

    private Stream<ServiceReference<?>> services() {
        return Stream.ofNullable(candidate.getRegisteredServices()).flatMap(Arrays::stream).filter(this::isHidden);
    }

    private Optional<Flaw> flaw() {
        return services().flatMap(service -> flaw(service).stream()).findFirst();
    }

    private Optional<Flaw> flaw(ServiceReference<?> service) {
        return PluginCode.call(() -> {
            @Nullable Object plugin = context.getService(service);
            if (plugin == null) {
                return Optional.of(new Flaw(NOT_CREATED, ""));
            }
            return Arrays.stream(PluginKind.values()).flatMap(kind -> kind.check(plugin).stream()).findFirst();
        }, e -> {
            LOG.warn("plugin bundle {} threw an exception during its installation checks", candidate, e);
            return Optional.of(new Flaw("it throws " + e, ""));
        });
    }

    private boolean isHidden(ServiceReference<?> service) {
        return candidate.equals(service.getBundle()) && isPlugin(service);
    }

    static boolean isPlugin(ServiceReference<?> service) {
        return Arrays.stream(PluginKind.values())
                .anyMatch(kind -> PluginServices.isOfKind(service, kind.serviceType()));
    }

    @Override
    public void event(ServiceEvent event, Map<BundleContext, Collection<ListenerInfo>> listeners) {
        if (isHidden(event.getServiceReference())) {
            listeners.keySet().removeIf(listener -> !listener.equals(candidate.getBundleContext()));
        }
    }

    @Override
    public void find(BundleContext seeker, String name, String filter, boolean all,
            Collection<ServiceReference<?>> found) {
        if (!seeker.equals(candidate.getBundleContext())) {
            found.removeIf(this::isHidden);
        }
    }

    /** Ends the hiding. A bundle that is still starting or stopping stays hidden until it has stopped. */
    @Override
    public void close() {
        context.addBundleListener(this);
        if ((candidate.getState() & (Bundle.STARTING | Bundle.ACTIVE | Bundle.STOPPING)) == 0) {
            end();
        }
    }

    @Override
    public void bundleChanged(BundleEvent event) {
        if (event.getType() == BundleEvent.STOPPED && event.getBundle().equals(candidate)) {
            end();
        }
    }

    private void end() {
        context.removeBundleListener(this);
        if (over.compareAndSet(false, true)) {
            hooks.unregister();
        }
    }
}
