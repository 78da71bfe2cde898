package io.osmia.node.internal;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.settings.node.OptionalBundle;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;

/** The framework properties that the launcher creates from command-line flags. */
final class Flags {

    private final Map<String, String> flags = new HashMap<>();

    Flags(Path state) {
        flags.put("osmia.state.dir", state.toString());
        flags.put("osmia.home", state.resolve("home").toString());
    }

    Flags with(String key, String value) {
        flags.put("osmia." + key, value);
        return this;
    }

    private static Bundle installed(OptionalBundle bundle) {
        return (Bundle) Proxy.newProxyInstance(Flags.class.getClassLoader(), new Class<?>[] {Bundle.class},
                (_, _, _) -> bundle.symbolicName());
    }

    Settings settings() {
        return new Settings((BundleContext) Proxy.newProxyInstance(
                getClass().getClassLoader(), new Class<?>[] {BundleContext.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("getBundles")) {
                        return Stream.of(OptionalBundle.values()).map(Flags::installed).toArray(Bundle[]::new);
                    }
                    assertThat(method.getName()).isEqualTo("getProperty");
                    return flags.get((String) arguments[0]);
                }));
    }
}
