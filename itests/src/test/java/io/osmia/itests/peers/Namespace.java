package io.osmia.itests.peers;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.harness.Wanted;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/** A network namespace in which engines may add devices and change the firewall. */
public final class Namespace implements AutoCloseable {

    /**
     * The bridge for the containers of one engine. Not docker0, which every engine that starts without a bridge
     * removes.
     */
    static final String BRIDGE = "containers";

    private static final String DEVICES = "ip link set lo up && ip link add " + BRIDGE + " type bridge"
            + " && ip addr add 172.30.0.1/24 dev " + BRIDGE + " && ip link set " + BRIDGE + " up";

    /** Named namespaces are files in /run/netns. This script mounts a tmpfs there, so that none stays on the machine. */
    private static final String NAMES = "mkdir -p /run/netns && mount -t tmpfs tmpfs /run/netns && exec \"$@\"";

    private final Process holder;

    private Namespace(Process holder) {
        this.holder = holder;
    }

    public static Namespace open() throws IOException {
        Wanted.root("network namespaces are made");
        Wanted.command("ip", "iproute2");
        // The holder reads its input from this process, so it ends with this process at the latest.
        Process holder = new ProcessBuilder("unshare", "--net", "sh", "-c", DEVICES + " && echo up && exec cat")
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        assertThat(holder.inputReader().readLine()).isEqualTo("up");
        return new Namespace(holder);
    }

    /** The command line that runs this command in the namespace. */
    public List<String> command(String... words) {
        return Stream.concat(Stream.of("nsenter", "--net=/proc/" + holder.pid() + "/ns/net"), Stream.of(words))
                .toList();
    }

    /**
     * The command prefix that starts a server in the namespace. Further namespaces that the server creates end with it.
     */
    public List<String> apart() {
        return command("unshare", "--mount", "--propagation", "private", "sh", "-c", NAMES, "sh");
    }

    @Override
    public void close() throws InterruptedException {
        holder.destroyForcibly().waitFor();
    }
}
