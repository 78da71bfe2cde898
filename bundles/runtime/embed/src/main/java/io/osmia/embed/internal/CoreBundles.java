package io.osmia.embed.internal;

import java.io.File;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.osgi.framework.BundleActivator;
import org.osgi.framework.connect.ConnectModule;
import org.osgi.framework.connect.ModuleConnector;

/**
 * Presents jars to the framework as bundles whose classes come from the class path (OSGi Connect). The JVM's class cache stores
 * such classes already linked, and all nodes of a JVM share them. Plugins are ordinary bundles, and see only the packages that they
 * import.
 */
record CoreBundles(List<CoreJar> jars) implements ModuleConnector {

    @Override
    public void initialize(File storage, Map<String, String> configuration) {}

    @Override
    public Optional<ConnectModule> connect(String location) {
        return jars.stream().filter(jar -> jar.location().equals(location)).findFirst().map(jar -> () -> jar);
    }

    @Override
    public Optional<BundleActivator> newBundleActivator() {
        return Optional.empty();
    }
}
