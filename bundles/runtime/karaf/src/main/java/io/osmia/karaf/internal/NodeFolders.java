package io.osmia.karaf.internal;

import io.osmia.raft.node.StateDirectory;
import java.nio.file.Path;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.osgi.annotation.bundle.Header;
import org.osgi.framework.BundleActivator;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;

/**
 * Locks the state directory, and then tells the node's bundles where their folders are. They start on later start levels, and do
 * nothing without these properties. The folders are outside Karaf's {@code data/}, which {@code karaf clean} deletes.
 */
@Header(name = Constants.BUNDLE_ACTIVATOR, value = "${@class}")
public final class NodeFolders implements BundleActivator {

    private @Nullable StateDirectory state;
    private Map<String, Path> properties = Map.of();

    @Override
    public void start(BundleContext context) {
        Path home = Path.of(context.getProperty("karaf.base"), "osmia");
        StateDirectory locked = StateDirectory.open(home.resolve("state"));
        try {
            locked.raiseFormat();
        } catch (RuntimeException e) {
            locked.close();
            throw e;
        }
        state = locked;
        properties =
                Map.of("osmia.home", home, "osmia.plugins.shipped", home.resolve("plugins"), "osmia.state.dir",
                        locked.path());
        // A running framework gets no new properties, but it falls back to those of the system.
        properties.forEach((name, path) -> System.setProperty(name, path.toString()));
    }

    @Override
    public void stop(BundleContext context) {
        properties.keySet().forEach(System::clearProperty);
        if (state != null) {
            state.close();
        }
    }
}
