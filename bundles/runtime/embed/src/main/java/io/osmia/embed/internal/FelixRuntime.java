package io.osmia.embed.internal;

import io.osmia.settings.node.NodeSetting;
import java.io.IOException;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;
import org.apache.felix.framework.Felix;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleEvent;
import org.osgi.framework.BundleException;
import org.osgi.framework.Constants;
import org.osgi.framework.SynchronousBundleListener;
import org.osgi.framework.launch.Framework;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The Felix framework of one node. The core bundles stay open and the plugins are copied into the node's own cache, so that a new
 * build cannot affect a running node. Used by one thread.
 */
public final class FelixRuntime implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(FelixRuntime.class);

    /**
     * Bundles that are installed but not started. The node starts the console on demand. Gogo's runtime must never be started: its
     * activator would replace the standard streams of the whole process.
     */
    private static final Set<String> ON_DEMAND =
            Set.of("io.osmia.console", "io.osmia.shell", "io.osmia.stack", "picocli", "org.jline",
                    "org.apache.sshd.osgi", "org.apache.felix.gogo.runtime");

    /** The packages that plugins get from the program's SLF4J. */
    private static final String SLF4J = "org.slf4j;org.slf4j.event;org.slf4j.helpers;org.slf4j.spi;version=2.0.99";

    private final NodeSetup setup;
    private final Path cache;
    private final FrameworkLog log;
    private @Nullable Framework framework;

    /** @param aborted whether the node has failed, or was stopped before it was ready */
    public FelixRuntime(NodeSetup setup, BooleanSupplier aborted) {
        this.log = new FrameworkLog(aborted);
        this.setup = setup;
        this.cache = setup.stateDir().resolve("felix-cache");
    }

    /**
     * Creates the framework, and starts no bundle yet.
     *
     * @param stopping called when the framework begins to stop, which any bundle can cause
     */
    public BundleContext init(Runnable stopping) throws BundleException, IOException {
        BundleSet bundles = BundleSet.of(setup);
        BundleCache state = new BundleCache(cache, bundles.fingerprint());
        if (!state.isWhole() || !reopen(bundles)) {
            BundleContext context = open(bundles, true);
            copy(bundles.plugins(), shippedPlugins());
            install(context, bundles.core());
            state.seal();
        }
        if (setup.installation() == null) {
            writeSettings();
        }
        BundleContext context = Objects.requireNonNull(framework).getBundleContext();
        context.addBundleListener((SynchronousBundleListener) event -> {
            if (event.getType() == BundleEvent.STOPPING && event.getBundle().getBundleId() == 0) {
                stopping.run();
            }
        });
        context.registerService(org.osgi.service.log.LoggerFactory.class, log.factory(), null);
        setup.objects().forEach(each -> context.registerService(each.type().getName(), each.plugin(), null));
        return context;
    }

    public void start() throws BundleException {
        Objects.requireNonNull(framework).start();
    }

    /** Whether the cache could be opened, and has all core bundles. */
    private boolean reopen(BundleSet bundles) {
        try {
            BundleContext context = open(bundles, false);
            if (bundles.core().stream().allMatch(jar -> context.getBundle(jar.location()) != null)) {
                return true;
            }
        } catch (BundleException e) {
            LOG.warn("node: {} is damaged, and is created again: {}", cache, e.getMessage());
        }
        close();
        return false;
    }

    private BundleContext open(BundleSet bundles, boolean clean) throws BundleException {
        Path installation = setup.installation();
        Map<String, Object> config = new HashMap<>();
        setup.flags().forEach((flag, value) -> config.put(flag.property(), value));
        config.put(NodeSetting.STATE_DIR.property(), setup.stateDir().toString());
        // Without an installation the cache takes its place: it has the folders conf and plugins.
        config.put("osmia.home", Objects.requireNonNullElse(installation, cache).toString());
        config.put("osmia.plugins.shipped", shippedPlugins().toString());
        config.put(Constants.FRAMEWORK_STORAGE, cache.toString());
        if (clean) {
            config.put(Constants.FRAMEWORK_STORAGE_CLEAN, Constants.FRAMEWORK_STORAGE_CLEAN_ONFIRSTINIT);
        }
        config.put(Constants.FRAMEWORK_SYSTEMPACKAGES_EXTRA, installation == null ? "sun.misc," + SLF4J : "sun.misc");
        // Allows two jars with the same version and different content; the plugin installer compares the content.
        config.put(Constants.FRAMEWORK_BSNVERSION, Constants.FRAMEWORK_BSNVERSION_MULTIPLE);
        // A JVM has one factory for URL handlers, which cannot be removed again.
        config.put("felix.service.urlhandlers", Boolean.toString(installation != null));
        // The threads of a parallel resolver would outlive the framework.
        config.put("felix.resolver.parallelism", "1");
        config.put("felix.log.level", "1");
        config.put("felix.log.logger", log);
        config.put("ds.loglevel", "warn");
        Framework made = new Felix(config, new CoreBundles(bundles.core()));
        framework = made;
        made.init();
        return made.getBundleContext();
    }

    private Path shippedPlugins() {
        return cache.resolve("plugins");
    }

    private static void copy(Map<String, Path> jars, Path folder) throws IOException {
        Files.createDirectories(folder);
        for (Map.Entry<String, Path> jar : jars.entrySet()) {
            Files.copy(jar.getValue(), folder.resolve(jar.getKey()), StandardCopyOption.REPLACE_EXISTING);
        }
    }

    /** Replaces the configuration files of the former start. */
    private void writeSettings() throws IOException {
        Path conf = Files.createDirectories(cache.resolve("conf"));
        try (Stream<Path> files = Files.list(conf)) {
            for (Path file : files.toList()) {
                Files.delete(file);
            }
        }
        for (Map.Entry<String, Map<String, String>> component : setup.settings().entrySet()) {
            Properties values = new Properties();
            values.putAll(component.getValue());
            try (Writer out = Files.newBufferedWriter(conf.resolve(component.getKey() + ".cfg"))) {
                values.store(out, "The settings of the program that embeds this node, written at each start");
            }
        }
    }

    /** Installs the bundles and marks them as started; the cache keeps both for the next start. */
    private static void install(BundleContext context, List<CoreJar> jars) throws BundleException {
        List<Bundle> bundles = new ArrayList<>();
        for (CoreJar jar : jars) {
            bundles.add(context.installBundle(jar.location()));
        }
        for (Bundle bundle : bundles) {
            if (bundle.getHeaders("").get(Constants.FRAGMENT_HOST) == null
                    && !ON_DEMAND.contains(bundle.getSymbolicName())) {
                bundle.start(Bundle.START_ACTIVATION_POLICY);
            }
        }
    }

    /** Stops the framework, and waits for its end. */
    @Override
    public void close() {
        Framework open = framework;
        framework = null;
        if (open == null) {
            return;
        }
        stopNode(open);
        try {
            open.stop();
            open.waitForStop(0);
        } catch (BundleException e) {
            LOG.warn("node: stop: {}", e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** The node bundle stops first: it removes the role services, so that the components that need them end in order. */
    private static void stopNode(Framework open) {
        try {
            if (open.getState() == Bundle.ACTIVE) {
                for (Bundle bundle : open.getBundleContext().getBundles()) {
                    if ("io.osmia.node".equals(bundle.getSymbolicName())) {
                        bundle.stop(Bundle.STOP_TRANSIENT);
                    }
                }
            }
        } catch (BundleException | IllegalStateException e) {
            LOG.warn("node: stop: {}", e.getMessage());
        }
    }
}
