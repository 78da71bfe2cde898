package io.osmia.itests.network;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.harness.Wanted;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/** A stateful firewall between all test machines. It forgets idle TCP connections, and then drops their packets in silence. */
final class ForgetfulFirewall {

    private static final Path SCRIPT = Path.of("src/test/resources/machines/firewall").toAbsolutePath();
    private static final String IDLE_CLIENT =
            "$| = 1; my $s = IO::Socket::INET->new($ARGV[0]) or die $!; print qq(up\\n); <STDIN>";
    private static final String IDLE_SERVER =
            "$| = 1; my $s = IO::Socket::INET->new(LocalPort => 9, Listen => 1, ReuseAddr => 1) or die $!; print qq(up\\n); <STDIN>";

    private final Hosts hosts;

    ForgetfulFirewall(Hosts hosts, Duration memory) throws IOException, InterruptedException {
        Wanted.command("conntrack", "conntrack");
        this.hosts = hosts;
        hosts.onBridge("sh '" + SCRIPT + "' br0 " + memory.toSeconds());
    }

    /** Opens a connection that stays idle, and waits until the firewall has forgotten it. */
    void awaitExpiry() throws IOException, InterruptedException {
        try (Closeable _ = start(hosts.client(), IDLE_SERVER); Closeable _ = start(1, IDLE_CLIENT)) {
            HostCluster.await("the firewall knows the connection", this::knowsIdleConnection);
            HostCluster.await("the firewall forgets", () -> !knowsIdleConnection());
        }
    }

    private Closeable start(int host, String program) throws IOException {
        Process process =
                new ProcessBuilder(Perl.command(hosts.node(host), program, hosts.address(hosts.client()) + ":9"))
                        .start();
        assertThat(process.inputReader().readLine()).isEqualTo("up");
        return process::destroy;
    }

    private boolean knowsIdleConnection() throws IOException, InterruptedException {
        return hosts.onBridge("conntrack -L -p tcp --dport 9").contains("ESTABLISHED");
    }

    /** Forgets the busy connections too, as at a restart. */
    void forgetAll() throws IOException, InterruptedException {
        hosts.onBridge("conntrack -F");
    }
}
