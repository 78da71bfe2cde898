package io.osmia.itests.peers;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.harness.Wanted;
import java.io.IOException;
import java.util.List;
import java.util.stream.Stream;

/** A network of its own, in which engines may add devices and change the firewall. */
public final class Namespace implements AutoCloseable {

    /** A bridge for the containers of one engine. The usual one is removed by every engine that starts without a bridge. */
    static final String BRIDGE = "containers";

    private static final String DEVICES = "ip link set lo up && ip link add " + BRIDGE + " type bridge"
            + " && ip addr add 172.30.0.1/24 dev " + BRIDGE + " && ip link set " + BRIDGE + " up";

    /** The names of namespaces are files. A server keeps its own in memory, so that none stays on the machine. */
    private static final String NAMES = "mkdir -p /run/netns && mount -t tmpfs tmpfs /run/netns && exec \"$@\"";

    private final Process holder;

    private Namespace(Process holder) {
        this.holder = holder;
    }

    public static Namespace open() throws IOException {
        Wanted.root("network namespaces are made");
        Wanted.command("ip", "iproute2");
        // It reads from this process, so it ends with it at the latest.
        Process holder = new ProcessBuilder("unshare", "--net", "sh", "-c", DEVICES + " && echo up && exec cat")
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        assertThat(holder.inputReader().readLine()).isEqualTo("up");
        return new Namespace(holder);
    }

    /** The command that runs these words inside. */
    List<String> command(String... words) {
        return Stream.concat(Stream.of("nsenter", "--net=/proc/" + holder.pid() + "/ns/net"), Stream.of(words))
                .toList();
    }

    /** The command that starts a server inside, which may make further namespaces: they end with it. */
    public List<String> apart() {
        return command("unshare", "--mount", "--propagation", "private", "sh", "-c", NAMES, "sh");
    }

    @Override
    public void close() throws InterruptedException {
        holder.destroyForcibly().waitFor();
    }
}
