package io.osmia.shell.internal.command;

import io.osmia.client.text.Pairs;
import io.osmia.wire.swarmkit.Driver;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags for the log driver of containers. */
@Heading("Logging")
public final class LogDriverFlags {

    @Option(names = "--log-driver", paramLabel = "NAME", description = "Logging driver for the containers, such as syslog. An empty NAME: the default.")
    private @Nullable String name;

    @Option(names = "--log-opt", paramLabel = "KEY=VALUE", description = "Logging driver option. Repeatable; replaces all existing values.")
    private @Nullable List<String> options;

    /**
     * Applies the given flags to a driver.
     *
     * @param set receives the new driver
     * @param clear called when the flags remove the driver
     */
    public void mergeInto(Driver former, Consumer<Driver> set, Runnable clear) {
        if (name == null && options == null) {
            return;
        }
        Driver.Builder driver = former.toBuilder();
        if (name != null) {
            driver.clear().setName(name); // the options of the former driver do not apply to a new one
        }
        if (options != null) {
            driver.clearOptions().putAllOptions(Pairs.parse(options, "log option"));
        }
        if (driver.getName().isEmpty() && driver.getOptionsCount() == 0) {
            clear.run();
        } else {
            set.accept(driver.build());
        }
    }
}
