package io.osmia.shell.internal.command;

import io.osmia.client.text.Pairs;
import io.osmia.wire.swarmkit.Driver;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** Where the output of containers goes. */
@Heading("Logging")
public final class LogDriverFlags {

    @Option(names = "--log-driver", paramLabel = "NAME", description = "Driver of the engine for the output of containers, such as syslog. An empty NAME: the default.")
    private @Nullable String name;

    @Option(names = "--log-opt", paramLabel = "KEY=VALUE", description = "Option of this driver. Repeatable; replaces all.")
    private @Nullable List<String> options;

    /**
     * Changes what is given.
     *
     * @param set takes the new driver
     * @param clear called when there is to be none any more
     */
    public void mergeInto(Driver former, Consumer<Driver> set, Runnable clear) {
        if (name == null && options == null) {
            return;
        }
        Driver.Builder driver = former.toBuilder();
        if (name != null) {
            driver.clear().setName(name); // the options of another driver mean nothing to it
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
