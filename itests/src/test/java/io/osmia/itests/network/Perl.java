package io.osmia.itests.network;

import io.osmia.itests.harness.Distribution;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Servers and clients for tests, in Perl, which every Debian has. A "place" is the command prefix that runs a program
 * on a machine or in a task.
 */
final class Perl {

    /**
     * A server that sends each client of port 80 its own host name and the client's address. Port 81 does the same, and
     * is never published.
     */
    static final String GREETER =
            "use Sys::Hostname; my $s = IO::Socket::INET->new(LocalPort => fork ? 80 : 81, Listen => 500,"
                    + " ReuseAddr => 1) or die; while (my $c = $s->accept) { print $c hostname, ' ', $c->peerhost; close $c }";

    /** A server that answers each packet at port 53 with its host name and the packet. */
    static final String ECHO =
            "use Sys::Hostname; my $s = IO::Socket::INET->new(LocalPort => 53, Proto => 'udp') or die;"
                    + " while ($s->recv(my $b, 500)) { $s->send(hostname . qq( $b)) }";

    /** A web server whose only page has 10,000,000 bytes. */
    static final String DOWNLOAD =
            "$SIG{CHLD} = 'IGNORE'; my $s = IO::Socket::INET->new(LocalPort => 80, Listen => 50) or die;"
                    + " while (my $c = $s->accept) { next if fork; my $get = <$c> =~ /^GET/; 1 while <$c> =~ /\\S/;"
                    + " print $c qq(HTTP/1.0 200 OK\\r\\nContent-Length: 10000000\\r\\n\\r\\n), 'x' x ($get * 1e7); exit }";

    private Perl() {}

    /** The number of bytes that curl gets with these arguments. */
    static int download(List<String> place, String arguments) throws IOException, InterruptedException {
        String curl = "curl -sf --connect-timeout 5 -m 60 --noproxy '*' -o /dev/null -w %{size_download} " + arguments;
        return Integer.parseInt(
                Distribution.run(Map.of(), Stream.concat(place.stream(), Stream.of("sh", "-c", curl)).toList()).out());
    }

    static List<String> command(List<String> place, String program, String... words) {
        return Stream.of(place, List.of("perl", "-MIO::Socket", "-e", program), List.of(words)).flatMap(List::stream)
                .toList();
    }

    static Process start(List<String> place, String program, String... words) throws IOException {
        return new ProcessBuilder(command(place, program, words)).redirectErrorStream(true).start();
    }

    static String run(List<String> place, String program, String... words) throws IOException, InterruptedException {
        return Distribution.run(Map.of(), command(place, program, words)).out();
    }

    /** What a server answers before it closes the connection; empty when there is no connection. */
    static String ask(List<String> place, String server) throws IOException, InterruptedException {
        return run(place, "my $s = IO::Socket::INET->new(PeerAddr => $ARGV[0], Timeout => 5) or die $!; print <$s>",
                server);
    }

    /** The servers that accept a connection within two seconds. */
    static List<String> reachable(List<String> place, String... servers) throws IOException, InterruptedException {
        return run(place,
                "for (@ARGV) { next if fork; print qq($_\\n) if IO::Socket::INET->new(PeerAddr => $_, Timeout => 2); exit }"
                        + " 1 while wait > 0",
                servers).lines().toList();
    }

    /** The addresses behind a name, as the C library finds them. */
    static List<String> resolve(List<String> place, String name) throws IOException, InterruptedException {
        return run(place, "my @a = gethostbyname($ARGV[0]); print inet_ntoa($_), qq(\\n) for @a[4..$#a]", name).lines()
                .toList();
    }
}
