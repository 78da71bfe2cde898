package io.osmia.plugins.internal.framework;

import io.osmia.plugins.internal.jar.PluginJar;
import io.osmia.plugins.internal.jar.PluginKind;
import java.util.Optional;
import java.util.stream.Stream;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Version;
import org.osgi.framework.namespace.PackageNamespace;
import org.osgi.framework.wiring.BundleCapability;
import org.osgi.framework.wiring.BundleWiring;

/** The versions of the SPI packages that this node exports. */
public final class SpiVersions {

    private final BundleContext context;

    public SpiVersions(BundleContext context) {
        this.context = context;
    }

    /** The version for a kind of plugin; empty when no bundle of the node itself offers that package. */
    public Optional<Version> version(PluginKind kind) {
        String name = kind.spiPackage();
        return Stream.of(context.getBundles())
                .filter(bundle -> !bundle.getLocation().startsWith(PluginJar.PREFIX)) // a plugin may embed its own copy of the SPI
                .map(bundle -> bundle.adapt(BundleWiring.class))
                .filter(wiring -> wiring != null && wiring.getBundle().getState() != Bundle.UNINSTALLED)
                .flatMap(wiring -> wiring.getCapabilities(PackageNamespace.PACKAGE_NAMESPACE).stream())
                .filter(exported -> name.equals(exported.getAttributes().get(PackageNamespace.PACKAGE_NAMESPACE)))
                .map(SpiVersions::version)
                .max(Version::compareTo);
    }

    private static Version version(BundleCapability exported) {
        return exported.getAttributes().get(PackageNamespace.CAPABILITY_VERSION_ATTRIBUTE) instanceof Version version
                ? version
                : Version.emptyVersion;
    }
}
