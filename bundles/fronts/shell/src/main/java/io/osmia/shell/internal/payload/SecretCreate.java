package io.osmia.shell.internal.payload;

import io.osmia.client.trial.PayloadKind;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.wire.swarmkit.Driver;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "create")
final class SecretCreate extends PayloadCreate {

    @Option(names = {"-d",
        "--driver"}, paramLabel = "PLUGIN", description = "Plugin on the managers that provides the payload, instead of a file.")
    private String driver = "";

    SecretCreate(NodeConnection session, PayloadKind kind) {
        super(session, kind);
    }

    @Override
    protected void run() {
        if (driver.isEmpty()) {
            super.run();
            return;
        }
        if (hasFile()) {
            throw Failure.usage("the payload comes from a file or a driver, not both");
        }
        create(spec().setDriver(Driver.newBuilder().setName(driver)));
    }
}
