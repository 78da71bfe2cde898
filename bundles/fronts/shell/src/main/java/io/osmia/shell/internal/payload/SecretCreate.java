package io.osmia.shell.internal.payload;

import io.osmia.client.text.Pairs;
import io.osmia.client.trial.PayloadKind;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.wire.swarmkit.Driver;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "create")
final class SecretCreate extends PayloadCreate {

    @Option(names = {"-d",
        "--driver"}, paramLabel = "PLUGIN", description = "Plugin on the managers that provides the value, instead of a file.")
    private String driver = "";

    @Option(names = {"-o", "--opt"}, paramLabel = "KEY=VALUE", description = "Option for the driver. Repeatable.")
    private List<String> options = new ArrayList<>();

    SecretCreate(NodeConnection session, PayloadKind kind) {
        super(session, kind);
    }

    @Override
    protected void run() {
        if (driver.isEmpty()) {
            if (!options.isEmpty()) {
                throw Failure.usage("--opt needs --driver");
            }
            super.run();
            return;
        }
        if (hasFile()) {
            throw Failure.usage("give either a file or --driver for the value of the secret, not both");
        }
        Driver.Builder provider = Driver.newBuilder().setName(driver);
        options.stream().map(option -> Pairs.parse(option, "option", "KEY=VALUE"))
                .forEach(option -> provider.putOptions(option.key(), option.value()));
        create(spec().setDriver(provider));
    }
}
