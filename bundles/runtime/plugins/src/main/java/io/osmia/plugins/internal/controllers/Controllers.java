package io.osmia.plugins.internal.controllers;

import io.osmia.api.notification.Problem;
import io.osmia.api.notification.ProblemReports;
import io.osmia.client.plugin.Controller;
import io.osmia.pluginhost.InstalledPlugin;
import io.osmia.pluginhost.PluginHost;
import io.osmia.plugins.internal.PluginWatch;
import io.osmia.plugins.internal.jar.PluginJar;
import io.osmia.roles.Leadership;
import io.osmia.roles.PluginConfiguration;
import io.osmia.roles.loops.Defects;
import io.osmia.roles.loops.Ticker;
import io.osmia.store.By;
import io.osmia.store.Store;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.transport.Endpoints;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.framework.FrameworkUtil;
import org.osgi.framework.ServiceReference;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the controllers that are needed while this node leads. One thread starts and ends them. */
@Component(service = {}, immediate = true)
public final class Controllers {

    /** Problem: a plugin's controller has thrown an exception. */
    private static final String CONTROLLER_FAILED = "controller-failed";
    /** Problem: a replaced controller does not stop. */
    private static final String CONTROLLER_STUCK = "controller-stuck";

    private static final Logger LOG = LoggerFactory.getLogger(Controllers.class);
    private static final String LABEL = "label:";
    private static final Duration TIME_TO_END = Duration.ofSeconds(5);

    /** New settings and updates take a controller away for a moment. Its problems stay for this long, so that they do not begin again. */
    private static final Duration TIME_TO_RETURN = Duration.ofSeconds(5);

    private final BundleContext context;
    private final Store store;
    private final Endpoints endpoints;
    private final PluginWatch plugins;
    private final PluginConfiguration configuration;
    private final ProblemReports reports;
    private final Semaphore changes = new Semaphore(0);

    /** By the ids of the plugins' services. */
    private final Map<Long, ControllerRun> runs = new ConcurrentHashMap<>();

    /** Runs that have not ended in time. Only the thread uses the list. */
    private final List<ControllerRun> abandoned = new ArrayList<>();

    /** By source, the {@link System#nanoTime} at which the problems of an ended run expire. Only the thread uses the map. */
    private final Map<String, Long> expiries = new HashMap<>();
    private volatile boolean closed;

    @Activate
    public Controllers(BundleContext context, @Reference Leadership leadership, @Reference Store store,
            @Reference Endpoints endpoints, @Reference PluginWatch plugins,
            @Reference PluginConfiguration configuration,
            @Reference ProblemReports reports) {
        this.context = context;
        this.store = store;
        this.endpoints = endpoints;
        this.plugins = plugins;
        this.configuration = configuration;
        this.reports = reports;
        Thread.ofVirtual().name("controllers").start(this::run);
    }

    @Reference(service = Controller.class, cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC)
    void addController(ServiceReference<Controller> reference) {
        changes.release();
    }

    void removeController(ServiceReference<Controller> reference) {
        Optional.ofNullable(runs.get(reference.getProperty(Constants.SERVICE_ID))).ifPresent(ControllerRun::end);
        changes.release();
    }

    private void run() {
        try (PluginHost<Controller> host = new PluginHost<>(context, Controller.class, Controller::name, TIME_TO_END)) {
            while (!closed) {
                try {
                    reconcile(host);
                } catch (RuntimeException e) {
                    Defects.recurs("the controllers of plugins cannot be started", Duration.ofSeconds(1));
                    LOG.warn("controllers: cannot be started, trying again", e);
                }
                if (changes.tryAcquire(Ticker.aligned(Duration.ofSeconds(1)).toNanos(), TimeUnit.NANOSECONDS)) {
                    changes.drainPermits();
                }
            }
        } catch (InterruptedException | IllegalStateException e) {
            LOG.debug("controllers: the node has stopped", e);
        } finally {
            runs.values().forEach(ControllerRun::end);
        }
    }

    private void reconcile(PluginHost<Controller> host) throws InterruptedException {
        plugins.load(jar -> jar.offers(Controller.class) && isNeeded(jar));
        List<InstalledPlugin<Controller>> wanted = host.loaded().stream().filter(this::isNeeded).toList();
        for (ControllerRun run : runs.values()) {
            if (!wanted.contains(run.plugin())) {
                end(run, host.loaded().contains(run.plugin()) ? Duration.ZERO : TIME_TO_RETURN);
            }
        }
        if (!closed) {
            wanted.forEach(plugin -> runs.computeIfAbsent(plugin.serviceId(),
                    id -> new ControllerRun(plugin, new ControllerAccess(endpoints, store, plugin.name()),
                            reports,
                            configuration)));
            endExpiredProblems();
            report(host);
        }
    }

    private void end(ControllerRun run, Duration keepProblems) throws InterruptedException {
        run.end();
        runs.remove(run.plugin().serviceId());
        if (!run.hasEnded(TIME_TO_END)) {
            abandoned.add(run);
        }
        expiries.put(run.source(), System.nanoTime() + keepProblems.toNanos());
    }

    /** A successor replaces the problems with its own report. */
    private void endExpiredProblems() {
        runs.values().forEach(run -> expiries.remove(run.source()));
        Map.copyOf(expiries).forEach((source, expiry) -> {
            if (System.nanoTime() - expiry >= 0) {
                expiries.remove(source);
                reports.report(source, List.of());
            }
        });
    }

    private void report(PluginHost<Controller> host) throws InterruptedException {
        List<Problem> problems = new ArrayList<>();
        for (ControllerRun run : runs.values()) {
            String failure = run.failure();
            host.note(run.plugin(), failure);
            if (!failure.isEmpty()) {
                problems.add(Problem.warning(CONTROLLER_FAILED, "plugin", "", run.plugin().name(), failure)
                        .next("Read the leader's log, or roll the plugin back.", "osmia plugin ls --all"));
            }
        }
        for (ControllerRun run : List.copyOf(abandoned)) {
            if (run.hasEnded(Duration.ZERO)) {
                abandoned.remove(run);
            } else {
                problems.add(Problem.warning(CONTROLLER_STUCK, "plugin", "", run.plugin().name(),
                        "controller " + run.plugin().label() + " does not stop; it can change nothing any more")
                        .next("Restart the leader to free its thread.", ""));
            }
        }
        reports.report("controllers", problems);
    }

    /** A controller from a bundle that the installer does not list yet waits for the next round. */
    private boolean isNeeded(InstalledPlugin<Controller> plugin) {
        Bundle bundle = FrameworkUtil.getBundle(plugin.plugin().getClass());
        return bundle == null || !bundle.getLocation().startsWith(PluginJar.PREFIX)
                || plugins.active()
                        .anyMatch(jar -> jar.symbolicName().equals(bundle.getSymbolicName()) && isNeeded(jar));
    }

    private boolean isNeeded(PluginJar jar) {
        List<String> kinds = jar.declared().neededWith();
        return (kinds.isEmpty() && !jar.isAddOn()) || configuration.isSet(jar.name())
                || kinds.stream().anyMatch(this::isInUse);
    }

    /** @param need a kind of resources, or {@code label:KEY} for a label of a service or of the cluster */
    private boolean isInUse(String need) {
        View view = store.view();
        if (!need.startsWith(LABEL)) {
            return !view.find(Table.EXTENSIONS, By.name(need)).isEmpty();
        }
        String key = need.substring(LABEL.length());
        return !view.find(Table.SERVICES, new By.LabelPrefix(key)).isEmpty() || view.find(Table.CLUSTERS, By.ALL)
                .stream().anyMatch(cluster -> cluster.getSpec().getAnnotations().containsLabels(key));
    }

    /** Does not interrupt the thread, which may be installing a bundle. */
    @Deactivate
    void close() {
        closed = true;
        runs.values().forEach(ControllerRun::end);
        changes.release();
    }
}
