package io.osmia.itests.network;

import static org.assertj.core.api.Assertions.assertThat;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** A client that reads the first line of a server, and then waits without sending anything. */
final class HeldConnection implements AutoCloseable {

    private static final String GREET =
            "use IO::Socket::IP; $| = 1; alarm 5; my $s = IO::Socket::IP->new($ARGV[0]) or exit;"
                    + " print scalar <$s>;";

    private final Process client;
    private final String server;

    HeldConnection(List<String> place, String server, String expectedGreeting) throws IOException {
        this.server = server;
        HostCluster.await(server + " leads to " + expectedGreeting,
                () -> greeting(place, server).equals(expectedGreeting));
        client = Perl.start(place, GREET + " alarm 600; print defined sysread($s, my $b, 1) ? 'closed' : $!", server);
        assertThat(client.inputReader().readLine()).isEqualTo(expectedGreeting);
    }

    /** The first line that a new connection gets; empty if it fails. */
    static String greeting(List<String> place, String server) throws IOException, InterruptedException {
        return Perl.run(place, GREET, server).strip();
    }

    boolean isOpen() {
        return client.isAlive();
    }

    void awaitReset() throws IOException, InterruptedException {
        assertThat(client.waitFor(45, TimeUnit.SECONDS)).as("the connection to %s ends", server).isTrue();
        assertThat(client.inputReader().readLine()).as(server).isEqualTo("Connection reset by peer");
    }

    @Override
    public void close() {
        client.destroyForcibly();
    }
}
