package io.osmia.plugins.internal.install;

import io.osmia.plugins.internal.ScriptedWorker;
import io.osmia.plugins.internal.framework.BundleInstaller;
import io.osmia.plugins.internal.framework.ComponentFailures;
import io.osmia.plugins.internal.jar.PluginJar;
import io.osmia.roles.PluginTrials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleException;
import org.osgi.framework.Constants;
import org.osgi.framework.Version;
import org.osgi.framework.launch.Framework;
import org.osgi.framework.launch.FrameworkFactory;

/** Base of tests that install plugins from two folders into a real Felix. */
public abstract class PluginsInFelix {

    /** A time limit that well-behaved plugins never reach when they start or stop. */
    public static final Duration AMPLE = Duration.ofSeconds(30);

    @TempDir
    public Path dir;

    public Path shipped;
    public Path own;
    private Framework felix;
    public PluginInstaller plugins;
    @Nullable
    public ScriptedWorker worker;
    public final List<PluginTrials> trials = new ArrayList<>();
    public Duration ending = AMPLE;
    public final AtomicLong nanos = new AtomicLong();

    @BeforeEach
    public void start() throws Exception {
        shipped = Files.createDirectory(dir.resolve("shipped"));
        own = Files.createDirectory(dir.resolve("own"));
        felix = started(dir.resolve("cache"), "io.osmia.api", "io.osmia.api.scheduling");
        plugins = installer();
    }

    /** Starts a framework with the given bundle cache, which exports these packages of the test's class path. */
    public static Framework started(Path cache, String... packages) throws BundleException {
        Framework felix = ServiceLoader.load(FrameworkFactory.class)
                .iterator()
                .next()
                .newFramework(new HashMap<>(Map.of(
                        Constants.FRAMEWORK_STORAGE, cache.toString(), "felix.log.level", "0",
                        Constants.FRAMEWORK_SYSTEMPACKAGES_EXTRA, String.join(",", packages),
                        Constants.FRAMEWORK_BSNVERSION, Constants.FRAMEWORK_BSNVERSION_MULTIPLE)));
        felix.start();
        return felix;
    }

    public BundleContext framework() {
        return felix.getBundleContext();
    }

    public PluginInstaller installer() {
        return installer(AMPLE);
    }

    public PluginInstaller installer(Duration bound) {
        return new PluginInstaller(new JarFolders(shipped, own),
                new InstallGate(kind -> Optional.of(Version.valueOf("1.2.0")), () -> Optional.ofNullable(worker),
                        jar -> Optional.empty(), _ -> Optional.empty()),
                new BundleInstaller(framework(), bound, () -> Optional.ofNullable(worker),
                        new ComponentFailures(framework(), text -> text), () -> trials),
                new JarOrigins(dir.resolve("own-plugins")),
                new RollbackCopies(own.resolve(".kept")),
                new InstallRetries(nanos::get));
    }

    @AfterEach
    public void stop() throws Exception {
        felix.stop();
        felix.waitForStop(ending.toMillis());
    }

    public List<String> states() {
        return plugins.table().stream().map(line -> line.version() + " " + line.state()).toList();
    }

    /** Versions of the plugin bundles that the framework really runs. */
    public List<String> running() {
        return bundles()
                .filter(bundle -> bundle.getState() == Bundle.ACTIVE)
                .map(bundle -> bundle.getVersion().toString())
                .toList();
    }

    /** Versions of the plugin bundles that the framework has, running or not. */
    public List<String> installed() {
        return bundles().map(bundle -> bundle.getVersion().toString()).toList();
    }

    public Stream<Bundle> bundles() {
        return Arrays.stream(framework().getBundles())
                .filter(bundle -> bundle.getLocation().startsWith(PluginJar.PREFIX));
    }

    public static void write(Path file, byte[] bytes) throws IOException {
        Files.write(file, bytes);
    }
}
