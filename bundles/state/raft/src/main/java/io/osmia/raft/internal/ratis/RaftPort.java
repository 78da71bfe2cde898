package io.osmia.raft.internal.ratis;

import io.osmia.raft.RaftConfig;
import io.osmia.raft.RaftConfig.Addresses;
import io.osmia.roles.Credentials;
import io.osmia.roles.loops.Defects;
import io.osmia.text.HostPort;
import io.osmia.transport.MachineAddresses;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.time.Duration;
import org.jspecify.annotations.Nullable;

/** Where a manager listens for other members, and where they reach it. */
public final class RaftPort {

    /** The use of the port. Ratis only takes a port when it starts. */
    public enum Use {
        /** There is no port: this manager is the only member. */
        NONE,
        /** This manager is the only member, and is about to take others in. */
        SOLE_MEMBER,
        /** There are other members, or there may be. */
        WITH_OTHERS
    }

    /**
     * The settings with which Ratis opens the port.
     *
     * @param listen where to listen; port 0 for any free one
     * @param sole whether there are no other members yet
     */
    public record Transport(HostPort listen, Credentials credentials, boolean sole) {}

    /** The longest pause of a manager that tries to join. */
    private static final Duration JOIN_RETRY = Duration.ofSeconds(30);

    private final RaftConfig config;

    /* Once the lifecycle thread runs, only it accesses these fields. */
    private Use use = Use.NONE;
    private int port;

    /** The address of the raft port by the flags, possibly a wildcard; null while there is no port. */
    private volatile @Nullable HostPort address;

    /** The host at which the others know this member, if this machine still has it; empty otherwise. */
    private volatile String knownHost = "";

    public RaftPort(RaftConfig config) {
        this.config = config;
    }

    /** Sets the address that the other members know. */
    public void was(HostPort former) {
        port = former.port();
        knownHost = MachineAddresses.has(former.host()) ? former.host() : "";
    }

    /** The remote API has left this host, so the raft port follows it if both had the same. */
    public void left(String host) {
        if (knownHost.equals(host)) {
            knownHost = "";
        }
    }

    /** Sets the use for the next start of Ratis. */
    public void use(Use next) {
        use = next;
    }

    public Use use() {
        return use;
    }

    /** The settings for the next start of Ratis; null when it gets no port. */
    public @Nullable Transport transport() throws IOException {
        if (use == Use.NONE) {
            return null;
        }
        Credentials credentials = config.credentials();
        if (credentials == null) {
            throw new IOException("without a certificate a manager stays alone");
        }
        HostPort listen = HostPort.parse(config.addresses().listenRaft());
        return new Transport(
                listen.port() == 0 ? listen.withPort(freeOr(port)) : listen, credentials, use == Use.SOLE_MEMBER);
    }

    /** Fails if another program has the port. Ratis would only find that out after it has been closed for it. */
    public void requireFree() throws IOException {
        HostPort listen = HostPort.parse(config.addresses().listenRaft());
        try {
            probe(listen.isWildcard() ? new InetSocketAddress(listen.port())
                    : new InetSocketAddress(listen.host(), listen.port()));
        } catch (IOException e) {
            Defects.recurs("its Raft port " + listen.port() + " cannot be opened, so no further manager can join;"
                    + " stop the program that has the port, or change --listen-raft-api", JOIN_RETRY);
            throw new IOException("the leader cannot listen on " + listen + ": " + e.getMessage());
        }
    }

    /** Returns the port of the last run if it is free, because the other members know it; otherwise 0. */
    private static int freeOr(int wanted) {
        try {
            probe(new InetSocketAddress(wanted));
            return wanted;
        } catch (IOException e) {
            return 0;
        }
    }

    private static void probe(InetSocketAddress address) throws IOException {
        try (ServerSocket socket = new ServerSocket()) {
            socket.setReuseAddress(true);
            socket.bind(address);
        }
    }

    /** @param boundPort the port that Ratis has bound; 0 when it has none */
    public void opened(int boundPort) {
        if (use == Use.SOLE_MEMBER) {
            use = Use.WITH_OTHERS;
        }
        port = boundPort == 0 ? port : boundPort;
        address = boundPort == 0 ? null : reachedAt(config.addresses(), port);
    }

    /** Where others will reach a member that has no port yet; with port 0 when it takes any free one. */
    static String expected(Addresses addresses) {
        return reachedAt(addresses, HostPort.parse(addresses.listenRaft()).port()).toString();
    }

    private static HostPort reachedAt(Addresses addresses, int bound) {
        String advertised = addresses.advertiseRaft();
        HostPort at = advertised.isEmpty()
                ? HostPort.parse(addresses.api()).withPort(bound)
                : HostPort.parse(advertised);
        String host = at.isWildcard() ? HostPort.parse(addresses.listenRaft()).host() : at.host();
        return new HostPort(host, at.port() == 0 ? bound : at.port());
    }

    public boolean isOpen() {
        return address != null;
    }

    /**
     * Host and port where other members reach this one; empty while it has no port. If no flag names a host, the known one stays,
     * since a firewall may close the port on the machine's other addresses.
     *
     * @param api the advertised address of the remote API, whose host is the default
     */
    public String address(String api) {
        HostPort at = address;
        if (at == null) {
            return "";
        }
        return (at.isWildcard() ? at.withHost(knownHost.isEmpty() ? HostPort.parse(api).host() : knownHost) : at)
                .toString();
    }
}
