package io.osmia.plugins.internal.framework;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.plugins.internal.install.PluginsInFelix;
import io.osmia.plugins.internal.jar.PluginJar;
import io.osmia.plugins.internal.jar.PluginKind;
import io.osmia.plugins.internal.jar.TestJars;
import java.io.ByteArrayInputStream;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.osgi.framework.BundleContext;
import org.osgi.framework.Constants;
import org.osgi.framework.Version;
import org.osgi.framework.launch.Framework;

class SpiVersionsTest {

    private static final String PACKAGE = "io.osmia.api.executor;version=\"%s\"";

    @TempDir
    Path dir;

    @Test
    void aPluginsOwnCopyOfTheSpiDoesNotCount() throws Exception {
        Framework felix = PluginsInFelix.started(dir);
        try {
            install(felix.getBundleContext(), "file:api.jar", "1.2.0");
            install(felix.getBundleContext(), PluginJar.PREFIX + "vendor:x", "2.0.0");
            SpiVersions spi = new SpiVersions(felix.getBundleContext());
            assertThat(spi.version(PluginKind.EXECUTOR)).contains(Version.valueOf("1.2.0"));
            assertThat(spi.version(PluginKind.STRATEGY)).isEmpty();
        } finally {
            felix.stop();
            felix.waitForStop(PluginsInFelix.AMPLE.toMillis());
        }
    }

    private static void install(BundleContext context, String location, String version) throws Exception {
        byte[] jar = TestJars.jar(version, Map.of(
                Constants.BUNDLE_SYMBOLICNAME, location.replaceAll("[^a-z]", "."),
                Constants.EXPORT_PACKAGE, PACKAGE.formatted(version)));
        context.installBundle(location, new ByteArrayInputStream(jar)).start();
    }
}
