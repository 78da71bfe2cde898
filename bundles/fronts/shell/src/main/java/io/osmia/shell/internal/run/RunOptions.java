package io.osmia.shell.internal.run;

import io.osmia.client.text.Amount;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.service.flags.EntryText;
import io.osmia.wire.swarmkit.NetworkAttachmentConfig;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The flags of {@code osmia run}. */
final class RunOptions {

    @Option(names = "--rm", description = "Remove the container when it exits. A process is always cleaned up.")
    boolean remove;

    @Option(names = {"-i", "--interactive"}, description = "Forward standard input to the program.")
    boolean interactive;

    @Option(names = {"-t", "--tty"}, description = "Allocate a pseudo-TTY.")
    boolean tty;

    @Option(names = "--name", paramLabel = "NAME", description = "Name of the container, or of the job that runs the process.")
    String name = "";

    @Option(names = {"-e",
        "--env"}, paramLabel = "KEY[=VALUE]", description = "Environment variable. Without a value: the value in your environment. Repeatable.")
    private List<String> env = new ArrayList<>();

    @Option(names = {"-w", "--workdir"}, paramLabel = "PATH", description = "Working directory.")
    String dir = "";

    @Option(names = {"-u", "--user"}, paramLabel = "USER", description = "User to run as.")
    String user = "";

    @Option(names = {"-m",
        "--memory"}, paramLabel = "SIZE", description = "Memory reservation and limit, such as 512m.")
    private String memory = "0";

    @Option(names = "--network", paramLabel = "NETWORK", description = "Connect to this overlay network; for a container, it must be attachable. Repeatable.")
    private List<String> networks = new ArrayList<>();

    @Option(names = "--constraint", paramLabel = "RULE", description = "Placement constraint, such as node.hostname==n2. Repeatable.")
    List<String> constraints = new ArrayList<>();

    @Parameters(index = "0", paramLabel = "IMAGE", description = "The image; osmia/host runs a program directly on the node.")
    String image = "";

    @Parameters(index = "1..*", paramLabel = "COMMAND", description = "The program and its arguments.")
    List<String> command = new ArrayList<>();

    List<String> environment(NodeConnection session) {
        return Failure.parsing(() -> EntryText.environment(env, session.surroundings().environment()));
    }

    /** 0 for no limit. */
    long memoryBytes() {
        long bytes = Failure.parsing(() -> Amount.bytes(memory));
        if (bytes > 0 && bytes <= 64 << 10) { // no engine starts such a container, and their errors name no unit
            throw Failure.refused("--memory " + memory + " is too little for any program; " + Amount.UNIT_ADVICE);
        }
        return bytes;
    }

    List<NetworkAttachmentConfig> networks(NodeConnection session) {
        return networks.stream().map(network -> NetworkAttachmentConfig.newBuilder()
                .setTarget(session.client().networks().get(network).getId()).build()).toList();
    }
}
