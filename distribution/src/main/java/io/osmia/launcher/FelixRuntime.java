package io.osmia.launcher;

import io.osmia.text.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.apache.felix.framework.FrameworkFactory;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleException;
import org.osgi.framework.Constants;
import org.osgi.framework.launch.Framework;

/**
 * The Felix framework with the bundles of the distribution. The core bundles stay open and the plugins are copied into
 * the node's own cache, so that a new build of the distribution cannot affect a running node.
 */
final class FelixRuntime {

    /** System property in which a bundle that stops the framework stores the exit code. */
    static final String EXIT_CODE = "osmia.exit.code";

    /**
     * Bundles that are installed but not started. The node starts the console on demand, which resolves the others. Gogo's
     * runtime must never be started: its activator would replace the standard streams of the whole process.
     */
    private static final Set<String> ON_DEMAND =
            Set.of("io.osmia.console", "io.osmia.shell", "io.osmia.stack", "picocli", "org.jline",
                    "org.apache.sshd.osgi", "org.apache.felix.gogo.runtime");

    /** Time limit from the signal to the end of the process, without the startup and shutdown of the JVM itself. */
    private static final Duration STOP = Duration.ofMillis(9_500);

    private final Path home;
    private final Path cache;
    private final Map<String, String> properties;
    private volatile boolean toldToStop;

    FelixRuntime(Path home, Path stateDir, Map<String, String> flags) {
        this.home = home;
        this.cache = stateDir.resolve("felix-cache");
        this.properties = new HashMap<>(flags);
        properties.put("osmia.home", home.toString());
        properties.put(NodeFlag.STATE_DIR.key(), stateDir.toString());
    }

    /** Runs until the framework is stopped, by a signal or by a bundle. */
    int run() throws IOException {
        Map<String, Path> jars = jars("system");
        Map<String, Path> plugins = jars("plugins");
        BundleCache state = new BundleCache(cache, fingerprint(jars) + fingerprint(plugins));
        try {
            Framework framework = init(jars, plugins, state);
            Thread hook = Thread.ofPlatform().name("osmia-stop").unstarted(() -> stop(framework));
            if (!added(hook)) {
                return 0; // a signal arrived before the start
            }
            // JLine and other libraries look up providers through the context class loader, and must not find the
            // launcher's.
            Thread.currentThread().setContextClassLoader(null);
            framework.start();
            framework.waitForStop(0);
        } catch (BundleException e) {
            Terminal.error(System.err, "osmia node: cannot start: " + e.getMessage());
            return 1;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        return Integer.getInteger(EXIT_CODE, 0);
    }

    /** Whether a signal has arrived. */
    boolean isToldToStop() {
        return toldToStop;
    }

    private static boolean added(Thread hook) {
        try {
            Runtime.getRuntime().addShutdownHook(hook);
            return true;
        } catch (IllegalStateException e) {
            return false; // the JVM is already shutting down
        }
    }

    /** Creates a framework with the bundles of the distribution. A damaged cache is created again. */
    private Framework init(Map<String, Path> jars, Map<String, Path> plugins, BundleCache state)
            throws BundleException, IOException, InterruptedException {
        CoreBundles core = new CoreBundles(jars);
        if (state.isWhole()) {
            Framework framework = framework(core, false);
            try {
                framework.init();
                if (holds(framework.getBundleContext(), jars)) {
                    return framework;
                }
                framework.stop();
                framework.waitForStop(STOP.toMillis());
            } catch (BundleException e) {
                Terminal.error(System.err,
                        "osmia node: " + cache + " is damaged, and is created again: " + e.getMessage());
            }
        }
        Framework framework = framework(core, true);
        framework.init();
        // From here on the node uses its own copies, so the distribution can be rebuilt while it runs.
        copy(plugins, shippedPlugins());
        startBundles(framework.getBundleContext(), jars);
        state.seal();
        return framework;
    }

    private static boolean holds(BundleContext context, Map<String, Path> jars) {
        return jars.keySet().stream().allMatch(jar -> context.getBundle(CoreBundles.LOCATION + jar) != null);
    }

    private Framework framework(CoreBundles core, boolean clean) {
        Map<String, String> config = new HashMap<>(properties);
        config.put(Constants.FRAMEWORK_STORAGE, cache.toString());
        if (clean) {
            config.put(Constants.FRAMEWORK_STORAGE_CLEAN, Constants.FRAMEWORK_STORAGE_CLEAN_ONFIRSTINIT);
        }
        config.put(Constants.FRAMEWORK_SYSTEMPACKAGES_EXTRA, "sun.misc");
        config.put("osmia.plugins.shipped", shippedPlugins().toString());
        // Allows two jars with the same version and different content; the plugin installer compares the content.
        config.put(Constants.FRAMEWORK_BSNVERSION, Constants.FRAMEWORK_BSNVERSION_MULTIPLE);
        config.put("felix.log.level", "1");
        config.put("ds.loglevel", "warn");
        return new FrameworkFactory().newFramework(config, core);
    }

    private Map<String, Path> jars(String folder) throws IOException {
        Map<String, Path> jars = new TreeMap<>();
        try (Stream<Path> files = Files.list(home.resolve(folder))) {
            files.filter(f -> f.toString().endsWith(".jar")).forEach(f -> jars.put(f.getFileName().toString(), f));
        }
        return jars;
    }

    /**
     * Changes whenever a bundle of the distribution changes. Contains the time when the file came to this machine, because packages
     * give all files the same time of modification.
     */
    private static String fingerprint(Map<String, Path> jars) throws IOException {
        StringBuilder text = new StringBuilder();
        for (Path jar : jars.values()) {
            text.append(jar).append(' ').append(Files.size(jar)).append(' ')
                    .append(Files.getAttribute(jar, "unix:ctime")).append('\n');
        }
        return text.toString();
    }

    private Path shippedPlugins() {
        return cache.resolve("shipped-plugins");
    }

    private static void copy(Map<String, Path> jars, Path folder) throws IOException {
        Files.createDirectories(folder);
        for (Map.Entry<String, Path> jar : jars.entrySet()) {
            Files.copy(jar.getValue(), folder.resolve(jar.getKey()), StandardCopyOption.REPLACE_EXISTING);
        }
    }

    /** Installs the bundles and marks them as started; the cache keeps both for the next start. */
    private static void startBundles(BundleContext context, Map<String, Path> jars) throws BundleException {
        List<Bundle> bundles = new ArrayList<>();
        for (String jar : jars.keySet()) {
            bundles.add(context.installBundle(CoreBundles.LOCATION + jar));
        }
        for (Bundle bundle : bundles) {
            if (bundle.getHeaders("").get(Constants.FRAGMENT_HOST) == null
                    && !ON_DEMAND.contains(bundle.getSymbolicName())) {
                bundle.start(Bundle.START_ACTIVATION_POLICY);
            }
        }
    }

    /**
     * Stops the node bundle first: it removes the role services, so that the components that need them end in order.
     * Whatever still hangs at the time limit is abandoned, which is safe, because a node must survive {@code kill -9}
     * anyway.
     */
    private void stop(Framework framework) {
        toldToStop = true;
        Instant end = Instant.now().plus(STOP);
        try {
            Thread node = Thread.ofPlatform().daemon(true).name("osmia-stop-node").start(() -> stopNode(framework));
            node.join(STOP);
            framework.stop();
            Duration left = Duration.between(Instant.now(), end);
            framework.waitForStop(Math.max(1, left.toMillis()));
            // Gives the main thread time to end the JVM with the exit code.
            Thread.currentThread().join(Math.max(1, Duration.between(Instant.now(), end).toMillis()));
        } catch (BundleException e) {
            Terminal.error(System.err, "osmia node: stop: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static void stopNode(Framework framework) {
        try {
            for (Bundle bundle : framework.getBundleContext().getBundles()) {
                if ("io.osmia.node".equals(bundle.getSymbolicName())) {
                    bundle.stop(Bundle.STOP_TRANSIENT);
                }
            }
        } catch (BundleException e) {
            Terminal.error(System.err, "osmia node: stop: " + e.getMessage());
        }
    }
}
