package io.osmia.plugins.internal.install;

import io.osmia.plugins.internal.framework.PluginNames;
import io.osmia.plugins.internal.jar.PluginHeaders;
import io.osmia.plugins.internal.jar.PluginJar;
import io.osmia.plugins.internal.jar.PluginKind;
import io.osmia.roles.ExecutorExchange;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.osgi.framework.Version;

/** Checks a jar's signature and headers against this node, before the framework is changed. */
public final class InstallGate {

    private final Function<PluginKind, Optional<Version>> spi;
    private final Supplier<Optional<ExecutorExchange>> worker;
    private final Function<PluginJar, Optional<String>> signature;
    private final Function<PluginNames.Clash, Optional<String>> user;

    /**
     * @param spi the version of the SPI that this node has for a kind of plugin; empty when it has none
     * @param worker the worker of this node, while it has one
     * @param signature why a jar's signature is refused; empty when it is valid or none is required
     * @param user a stored object that depends on the present owner of a name
     */
    public InstallGate(
            Function<PluginKind, Optional<Version>> spi,
            Supplier<Optional<ExecutorExchange>> worker,
            Function<PluginJar, Optional<String>> signature,
            Function<PluginNames.Clash, Optional<String>> user) {
        this.spi = spi;
        this.worker = worker;
        this.signature = signature;
        this.user = user;
    }

    /** Why the plugin does not fit; empty when it does. */
    public Optional<String> objection(PluginJar jar) {
        // Shipped jars need no signature: they are trusted like the distribution itself.
        Optional<String> untrusted = jar.shipped() ? Optional.empty() : signature.apply(jar);
        return untrusted.or(() -> misfit(jar));
    }

    /** Why the plugin must not have this name of another one. */
    Optional<String> objection(PluginNames.Clash clash) {
        return user.apply(clash).map(object -> "it " + clash.text() + ", on which " + object
                + " depends; give it another name, or the bundle name " + clash.other().symbolicName()
                + " to replace that plugin");
    }

    private Optional<String> misfit(PluginJar jar) {
        PluginHeaders declared = jar.declared();
        for (PluginKind kind : jar.kinds()) {
            Optional<Version> ours = spi.apply(kind);
            if (ours.isEmpty()) {
                return Optional.of("this node has no SPI for plugins of kind " + kind.label());
            }
            if (!declared.spi().of(kind).includes(ours.get())) {
                return Optional
                        .of("the plugin requires version " + declared.spi().of(kind)
                                + " of the plugin SPI, and this node has " + ours.get() + " for the kind "
                                + kind.label() + "; install a compatible version of the plugin");
            }
        }
        if (declared.executor().isEmpty()) {
            return Optional.empty();
        }
        return worker.get().flatMap(here -> here.objection(declared.executor(), declared.handleVersions()));
    }
}
