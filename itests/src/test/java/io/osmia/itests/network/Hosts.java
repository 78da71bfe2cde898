package io.osmia.itests.network;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.engines.Programs;
import io.osmia.engines.SecretsFolder;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Wanted;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Test machines: network namespaces that a bridge connects. Changes that nodes make stay in the namespaces, and are
 * removed with them. The last machine runs no node: it is a client outside the cluster, and the router and name server
 * of the LAN 10.0.0.0/16.
 */
public final class Hosts implements AutoCloseable {

    private static final String ROUTER = "10.0.0.2";

    /**
     * A script that gives a test machine its own /run/netns and resolv.conf, and holds these mounts until this process
     * ends at the latest.
     */
    private static final String FILES = "mount -t tmpfs tmpfs /run/netns && printf 'nameserver " + ROUTER
            + "\\nsearch lan.test\\n' > /run/netns/.resolv && mount --bind /run/netns/.resolv /etc/resolv.conf"
            + " && echo 0 > /proc/sys/net/ipv4/ip_forward && echo up && exec cat";

    /** The default policies of ufw, with the ports of the manual. */
    private static final String FIREWALL = """
            iptables -A INPUT -i lo -j ACCEPT
            iptables -A INPUT -m conntrack --ctstate RELATED,ESTABLISHED -j ACCEPT
            iptables -A INPUT -p tcp -m multiport --dports 4242,4243 -j ACCEPT
            iptables -A INPUT -p udp -m multiport --dports 4789,51820:51821 -j ACCEPT
            iptables -P INPUT DROP
            echo 1 > /proc/sys/net/ipv6/conf/all/disable_ipv6
            """;

    private static final AtomicInteger LANS = new AtomicInteger();

    private final String prefix = "oi" + ProcessHandle.current().pid() + "-" + LANS.incrementAndGet() + "-";
    private final int count;
    private String subnet = "10.0.5.";
    private final List<Process> keepers = new ArrayList<>();

    /** @param count number of machines, including the client */
    Hosts(int count) throws IOException, InterruptedException {
        Wanted.root("network namespaces are made");
        for (String program : List.of("nft nftables", "ip iproute2", "nsenter util-linux", "runc runc",
                "conmon conmon")) {
            Wanted.command(program.split(" ")[0], program.split(" ")[1]);
        }
        this.count = count;
        SecretsFolder.share();
        String wire = prefix + "0";
        ip("netns", "add", wire);
        ip("-n", wire, "link", "add", "br0", "type", "bridge");
        ip("-n", wire, "link", "set", "br0", "up");
        for (int host = 1; host <= count; host++) {
            String name = prefix + host;
            ip("netns", "add", name);
            ip("-n", name, "link", "set", "lo", "up");
            ip("-n", wire, "link", "add", "p" + host, "type", "veth", "peer", "name", "eth0", "netns", name);
            ip("-n", wire, "link", "set", "p" + host, "master", "br0", "up");
            ip("-n", name, "addr", "add", address(host) + "/16", "dev", "eth0");
            ip("-n", name, "link", "set", "eth0", "up");
            if (host != client()) {
                ip("-n", name, "route", "add", "default", "via", ROUTER);
            }
            keep(name);
        }
    }

    /** Gives a machine a firewall that denies by default, no IPv6, and dnsmasq on port 53 of all its addresses. */
    void harden(int host) throws IOException, InterruptedException {
        sh(host, FIREWALL);
        dnsmasq(host, "--server=" + ROUTER);
    }

    /** Gives each machine the address 2001:db8::NUMBER. */
    public void addIpv6() throws IOException, InterruptedException {
        for (int host = 1; host <= count; host++) {
            sh(host, "ip addr add 2001:db8::" + host + "/64 dev eth0 nodad");
        }
    }

    /** Gives a machine its own settings of ufw, as the package installs them. Call it before any command of ufw. */
    public void installUfw(int host) throws IOException, InterruptedException {
        Wanted.command("ufw", "ufw");
        sh(host, """
                mount -t tmpfs -o mode=755 tmpfs /etc/ufw
                mkdir /etc/ufw/applications.d
                cp /usr/share/ufw/ufw.conf /usr/share/ufw/iptables/*.rules /etc/ufw
                """);
    }

    /** Makes iptables-legacy the iptables of the machine and of its engines. */
    void useLegacyIptables(int host) throws IOException, InterruptedException {
        sh(host, "mount --bind $(readlink -f $(command -v iptables-legacy)) $(readlink -f $(command -v iptables-nft))");
        if (!Programs.path("/").equals(Path.of("/"))) {
            sh(host, "cd '" + Programs.path("/usr/sbin") + "'; mount --bind xtables-legacy-multi xtables-nft-multi");
        }
    }

    /** Starts a name server, which ends with the machine. */
    void dnsmasq(int host, String... flags) throws IOException, InterruptedException {
        Wanted.command("dnsmasq", "dnsmasq-base");
        sh(host, "dnsmasq --conf-file=/dev/null --pid-file= --no-resolv --no-hosts " + String.join(" ", flags));
    }

    /** Runs commands on the machine that have to succeed; returns their output. */
    public String sh(int host, String script) throws IOException, InterruptedException {
        return sh(node(host), script);
    }

    /** The same in the namespace of the bridge br0, where pN is the port of machine N. */
    String onBridge(String script) throws IOException, InterruptedException {
        return sh(List.of("nsenter", "--net=/run/netns/" + prefix + "0"), script);
    }

    private static String sh(List<String> enter, String script) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(enter);
        command.addAll(List.of("sh", "-ec", script));
        Distribution.Result result = Distribution.run(Map.of(), command);
        assertThat(result.code()).as("%s: %s", script, result.err()).isZero();
        return result.out().strip();
    }

    private void keep(String name) throws IOException {
        Process keeper = new ProcessBuilder(
                "nsenter", "--net=/run/netns/" + name, "unshare", "--mount", "--propagation", "private", "sh", "-c",
                FILES)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        keepers.add(keeper);
        assertThat(keeper.inputReader().readLine()).isEqualTo("up");
    }

    private static void ip(String... words) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(List.of("ip"));
        command.addAll(List.of(words));
        assertThat(Distribution.run(Map.of(), command)).extracting(Distribution.Result::err).isEqualTo("");
    }

    public String address(int host) {
        return host == client() ? ROUTER : subnet + host;
    }

    /** Gives each machine a second interface with the address 203.0.113.N, which the kernel lists before the private one. */
    void addPublicInterfaces() throws IOException, InterruptedException {
        String wire = prefix + "0";
        ip("-n", wire, "link", "add", "br1", "up", "type", "bridge");
        for (int host = 1; host <= count; host++) {
            ip("-n", wire, "link", "set", "p" + host, "down");
            ip("-n", wire, "link", "set", "p" + host, "name", "q" + host, "master", "br1", "up");
            ip("-n", wire, "link", "add", "p" + host, "type", "veth", "peer", "name", "eth1", "netns", prefix + host);
            ip("-n", wire, "link", "set", "p" + host, "master", "br0", "up");
            sh(host, "ip addr flush dev eth0; ip addr add 203.0.113." + host + "/24 dev eth0; ip addr add "
                    + address(host) + "/16 dev eth1; ip link set eth1 up");
            if (host != client()) {
                sh(host, "ip route replace default via 203.0.113." + client());
            }
        }
    }

    /** Drops and counts what arrives for the cluster's ports on the public interfaces. */
    void closePublicPorts() throws IOException, InterruptedException {
        for (int host = 1; host < client(); host++) {
            sh(host, """
                    nft add table inet public
                    nft add chain inet public in '{ type filter hook input priority -300; }'
                    nft add rule inet public in iifname eth0 meta l4proto '{ tcp, udp }' th dport '{ 4242, 4243, 4789, 51820 }' counter drop
                    """);
        }
    }

    /** Gives all machines but the client new addresses. */
    void renumber() throws IOException, InterruptedException {
        subnet = "10.0.6.";
        for (int host = 1; host < client(); host++) {
            sh(host, "ip addr flush dev eth0; ip addr add " + address(host) + "/16 dev eth0; ip route add default via "
                    + ROUTER);
        }
    }

    public int client() {
        return count;
    }

    /** The command prefix that runs a node on the machine. */
    public List<String> node(int host) {
        return List.of("nsenter", "--mount", "--net", "--target", Long.toString(keepers.get(host - 1).pid()));
    }

    /** Disconnects the machine from the bridge, so that the other machines cannot reach it. */
    public void unplug(int host) throws IOException, InterruptedException {
        ip("-n", prefix + "0", "link", "set", "p" + host, "down");
    }

    public void plugIn(int host) throws IOException, InterruptedException {
        ip("-n", prefix + "0", "link", "set", "p" + host, "up");
    }

    /** Runs a Perl program on the machine; every Debian has Perl. */
    public Distribution.Result perl(int host, String program, String... words)
            throws IOException, InterruptedException {
        return Distribution.run(Map.of(), Perl.command(node(host), program, words));
    }

    /**
     * Starts a process that reads every packet between the machines, and prints {@code seen} for each that contains the
     * marker, and {@code end} for the packet of {@link #send} to port 9.
     */
    Process spy(String marker) throws IOException {
        Process spy = new ProcessBuilder(
                "nsenter", "--net=/run/netns/" + prefix + "0", "perl", "-e",
                "$| = 1; socket(my $s, 17, 3, 0x0300) or die $!; print qq(up\\n);"
                        + " while (defined recv($s, my $p, 65535, 0)) { print qq(seen\\n) if index($p, $ARGV[0]) >= 0;"
                        + " print qq(end\\n) if $p =~ /\\0\\x09\\0\\x0c..ping/s }",
                marker)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        assertThat(spy.inputReader().readLine()).isEqualTo("up");
        return spy;
    }

    /** What a server answers to a client on the machine, before it closes the connection. */
    public String ask(int host, String server) throws IOException, InterruptedException {
        return Perl.ask(node(host), server);
    }

    /** What a web server answers to the client; empty when it does not within five seconds. */
    public String get(String url) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(node(client()));
        command.addAll(List.of("curl", "--silent", "--max-time", "5", "--noproxy", "*", url));
        return Distribution.run(Map.of(), command).out();
    }

    /** What a server answers to one packet; empty when it does not within a second. */
    String send(int host, String server) throws IOException, InterruptedException {
        return perl(
                host,
                "my $s = IO::Socket::INET->new(PeerAddr => $ARGV[0], Proto => 'udp'); $s->send('ping'); alarm 1;"
                        + " $s->recv(my $b, 500); print $b",
                server)
                .out();
    }

    @Override
    public void close() throws IOException, InterruptedException {
        keepers.forEach(Process::destroyForcibly);
        for (int host = 0; host <= count; host++) {
            // The process of an encrypted tunnel outlives its node, and would keep the name of its device in use.
            String left = Distribution.run(Map.of(), List.of("ip", "netns", "pids", prefix + host)).out();
            left.lines().flatMap(pid -> ProcessHandle.of(Long.parseLong(pid)).stream())
                    .forEach(ProcessHandle::destroyForcibly);
            ip("netns", "del", prefix + host);
        }
    }
}
