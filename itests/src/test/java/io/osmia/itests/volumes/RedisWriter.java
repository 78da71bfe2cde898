package io.osmia.itests.volumes;

import io.osmia.itests.network.HostCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** A client that adds a number to a set of Redis in each {@link #PACE}, and connects again after ten writes or a failure. */
final class RedisWriter implements AutoCloseable {

    static final Duration PACE = Duration.ofMillis(50);

    private static final String PROGRAM = """
            use IO::Socket; use IO::Select; $| = 1; $SIG{PIPE} = 'IGNORE'; alarm 600;
            my ($set, $asks, $millis) = @ARGV;
            sub dial { IO::Socket::INET->new(PeerAddr => shift, Timeout => 1) }
            sub call { my ($s, $line) = @_; my $r; $s && print($s qq($line\\r\\n)) && IO::Select->new($s)->can_read(1) && sysread $s, $r, 999; $r }
            sub pause { exit if IO::Select->new(\\*STDIN)->can_read($millis / 1000) }
            while (1) {
                pause;
                my ($host) = $asks eq 'true' ? call(dial('sentinel:26379'), 'sentinel get-master-addr-by-name main') =~ /(redis-\\d)/ : 'primary.kv_redis';
                my $s = $host && dial(qq($host:6379));
                for (1 .. 10) { $n++; call($s, qq(sadd $set $n)) =~ /^:1/ or last; print qq($n\\n); pause }
            }""";

    private final Path log;
    private final Process process;

    /**
     * @param log gets the confirmed numbers; its name is that of the set
     * @param asksSentinel whether it asks Sentinel before each connection, in place of using the role's name
     */
    RedisWriter(List<String> place, Path log, boolean asksSentinel) throws IOException {
        this.log = log;
        List<String> command = new ArrayList<>(place);
        command.addAll(
                List.of("perl", "-e", PROGRAM, set(), Boolean.toString(asksSentinel), Long.toString(PACE.toMillis())));
        process = new ProcessBuilder(command).redirectOutput(log.toFile()).start();
    }

    String set() {
        return log.getFileName().toString();
    }

    List<String> confirmed() throws IOException {
        return Files.readAllLines(log);
    }

    void awaitWrites() throws IOException {
        int before = confirmed().size();
        HostCluster.await("writes to " + set(), () -> confirmed().size() > before + 20);
    }

    @Override
    public void close() {
        process.destroyForcibly();
    }
}
