package io.osmia.console.internal.ssh;

import io.grpc.Status;
import io.osmia.console.internal.gogo.ConsoleUser;
import io.osmia.console.internal.gogo.Consoles;
import io.osmia.roles.AuditTrail;
import io.osmia.text.HostPort;
import io.osmia.transport.liveness.TcpKeepalive;
import io.osmia.transport.memory.MemoryBudget;
import io.osmia.transport.memory.MemoryLease;
import io.osmia.transport.memory.MemoryShare;
import io.osmia.wire.osmia.AuditRecord;
import java.io.IOException;
import java.net.BindException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PublicKey;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.sshd.common.AttributeRepository.AttributeKey;
import org.apache.sshd.common.AttributeStore;
import org.apache.sshd.common.Closeable;
import org.apache.sshd.common.channel.Channel;
import org.apache.sshd.common.channel.ChannelListener;
import org.apache.sshd.common.config.keys.KeyUtils;
import org.apache.sshd.common.io.nio2.Nio2Session;
import org.apache.sshd.common.session.Session;
import org.apache.sshd.common.session.SessionListener;
import org.apache.sshd.core.CoreModuleProperties;
import org.apache.sshd.server.SshServer;
import org.apache.sshd.server.auth.pubkey.UserAuthPublicKeyFactory;
import org.apache.sshd.server.channel.ChannelSession;
import org.apache.sshd.server.forward.RejectAllForwardingFilter;
import org.apache.sshd.server.keyprovider.SimpleGeneratorHostKeyProvider;
import org.apache.sshd.server.session.ServerSession;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The SSH server. It accepts public keys only, and offers consoles only: no file transfer and no forwarding. */
final class SshListener implements SessionListener, ChannelListener, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(SshListener.class);
    private static final AttributeKey<AuthorizedKeys.Key> KEY = new AttributeKey<>();
    private static final int WORKERS = 2;
    private static final String WAY = "ssh";

    /** Input in bytes that a channel may have waiting; also the size of the longest packet. */
    private static final long WINDOW = 256 << 10;

    /** Bytes for the input, the line editor and the parsed line of one channel. */
    private static final long CHANNEL_MEMORY = 1 << 20;

    /** Of a connection or a channel. */
    private static final AttributeKey<MemoryLease> MEMORY = new AttributeKey<>();

    /** The fingerprint of the last unknown key that a client has offered. */
    private static final AttributeKey<String> UNKNOWN_KEY = new AttributeKey<>();

    private final Path authorized;
    private final AuditTrail audit;
    private final SshServer server = SshServer.setUpDefaultServer();

    /**
     * @param hostKey file of this node's host key, created if it is missing
     * @param authorized file of the authorized keys, read at each login and once a second while there are sessions
     */
    SshListener(HostPort address, Path hostKey, Path authorized, Consoles consoles, AuditTrail audit) {
        this.authorized = authorized;
        this.audit = audit;
        server.setHost(address.host());
        server.setPort(address.port());
        SimpleGeneratorHostKeyProvider key = new SimpleGeneratorHostKeyProvider(hostKey);
        key.setAlgorithm(KeyUtils.EC_ALGORITHM);
        server.setKeyPairProvider(key);
        server.setUserAuthFactories(List.of(UserAuthPublicKeyFactory.INSTANCE));
        server.setPublickeyAuthenticator(this::authenticate);
        server.addSessionListener(this);
        server.addChannelListener(this);
        server.setForwardingFilter(RejectAllForwardingFilter.INSTANCE);
        server.setShellFactory(channel -> new SshConsole(consoles, user(channel), ""));
        server.setCommandFactory((channel, line) -> new SshConsole(consoles, user(channel), line));
        CoreModuleProperties.NIO_WORKERS.set(server, WORKERS);
        CoreModuleProperties.WINDOW_SIZE.set(server, WINDOW);
    }

    /**
     * @throws IOException if the address cannot be bound or the authorized keys cannot be read; the message says what
     *     to do
     */
    void open() throws IOException {
        AuthorizedKeys keys = AuthorizedKeys.read(authorized);
        try {
            server.start();
        } catch (BindException e) {
            close();
            throw new IOException("ssh cannot listen on " + server.getHost() + ":" + server.getPort() + ": "
                    + e.getMessage() + "; " + HostPort.remedy(String.valueOf(e.getMessage()))
                    + " with --listen-ssh HOST:PORT",
                    e);
        }
        server.getScheduledExecutorService().scheduleWithFixedDelay(this::endRevoked, 1, 1, TimeUnit.SECONDS);
        LOG.info("ssh on {}:{}, for {} keys in {}", server.getHost(), server.getPort(), keys.keys().size(), authorized);
    }

    /** Ends the sessions whose key was removed, or has another role now (rule 7.9.6). */
    private void endRevoked() {
        List<? extends Session> sessions =
                server.getActiveSessions().stream().filter(Session::isAuthenticated).toList();
        try {
            AuthorizedKeys keys = sessions.isEmpty() || Files.notExists(authorized)
                    ? new AuthorizedKeys(List.of())
                    : AuthorizedKeys.read(authorized);
            for (Session session : sessions) {
                AuthorizedKeys.Key key = session.getAttribute(KEY); // null when the session has just ended
                if (key != null && keys.find(key.key())
                        .filter(listed -> listed.role() == key.role() && listed.teams().equals(key.teams()))
                        .isEmpty()) {
                    audit.refusal(user(session, key).refusalOf("SSH.Session"));
                    session.close(true);
                }
            }
        } catch (IOException e) {
            LOG.debug("ssh: sessions stay open while the authorized keys cannot be read: {}", e.getMessage());
        } catch (RuntimeException e) { // an exception would cancel the periodic check
            LOG.error("ssh: cannot check open sessions for revoked keys; they stay open until the next check", e);
        }
    }

    private static ConsoleUser user(ChannelSession channel) {
        return user(channel.getServerSession(), key(channel.getServerSession()));
    }

    /** Names the user after the key, because the client can choose any SSH user name. */
    private static ConsoleUser user(Session session, AuthorizedKeys.Key key) {
        String name = key.comment().isBlank() ? KeyUtils.getFingerPrint(key.key()) : key.comment();
        return new ConsoleUser(name, key.role(), WAY, address(session), key.teams());
    }

    private static String address(Session session) {
        return String.valueOf(session.getRemoteAddress()).replaceFirst(".*/", "");
    }

    @Override
    public void sessionCreated(Session session) {
        reserve(session, MemoryShare.ANONYMOUS, WINDOW);
        try {
            if (session.getIoSession() instanceof Nio2Session connection) {
                TcpKeepalive.ACCEPTED.enable(connection.getSocket());
            }
        } catch (IOException e) {
            session.close(true);
        }
    }

    @Override
    public void channelInitialized(Channel channel) {
        reserve(channel, MemoryShare.of(key(channel.getSession()).role()), CHANNEL_MEMORY);
    }

    /** Holds the memory until the owner is closed, in place of its former lease. The server ends the connection after a refusal. */
    private static <T extends AttributeStore & Closeable> void reserve(T owner, MemoryShare share, long bytes) {
        MemoryLease lease = MemoryBudget.PROCESS.lease(share);
        if (owner.setAttribute(MEMORY, lease) instanceof MemoryLease former) {
            former.close();
        }
        owner.addCloseFutureListener(_ -> lease.close());
        lease.add(bytes);
    }

    /** A client offers all of its keys, so only a session that ends without a login is a refusal. */
    @Override
    public void sessionClosed(Session session) {
        String offered = session.getAttribute(UNKNOWN_KEY);
        if (offered != null && !session.isAuthenticated()) {
            audit.refusal(AuditRecord.newBuilder()
                    .setName(offered)
                    .setWay(WAY)
                    .setAddress(address(session))
                    .setMethod("SSH.Login")
                    .setResult(Status.Code.PERMISSION_DENIED.name())
                    .build());
        }
    }

    int port() {
        return server.getPort();
    }

    /** Called for each key that the client offers. The last call is for the key that the client has signed with. */
    private boolean authenticate(String user, PublicKey shown, ServerSession session) {
        try {
            Optional<AuthorizedKeys.Key> key = AuthorizedKeys.read(authorized).find(shown);
            key.ifPresentOrElse(
                    known -> session.setAttribute(KEY, known),
                    () -> LOG.info("ssh: {} from {} is denied: no line of {} has the key {}", plain(user),
                            session.getClientAddress(), authorized, KeyUtils.getFingerPrint(shown)));
            if (key.isEmpty()) {
                session.setAttribute(UNKNOWN_KEY, KeyUtils.getFingerPrint(shown));
            }
            return key.isPresent();
        } catch (IOException e) {
            LOG.warn("ssh: all logins are refused until the file of authorized keys is fixed: {}", e.getMessage());
            return false;
        }
    }

    /**
     * Logs the login here, because {@link #authenticate} is also called for keys that the client has not signed with.
     */
    @Override
    public void sessionEvent(Session session, SessionListener.Event event) {
        if (event == SessionListener.Event.Authenticated) {
            AuthorizedKeys.Key key = key(session);
            reserve(session, MemoryShare.of(key.role()), WINDOW);
            LOG.info("ssh: {} from {} is logged in as {}, by the key {} ({})", plain(session.getUsername()),
                    session.getRemoteAddress(), key.role().word(), KeyUtils.getFingerPrint(key.key()), key.comment());
        }
    }

    /** Replaces control characters, so that text from a client cannot forge log lines. */
    private static String plain(String text) {
        return text.replaceAll("\\p{Cntrl}", "?");
    }

    private static AuthorizedKeys.Key key(Session session) {
        return Objects.requireNonNull(session.getAttribute(KEY), "an authenticated session has a key");
    }

    @Override
    public void close() {
        try {
            server.stop(true);
        } catch (IOException e) {
            LOG.warn("ssh: cannot stop the server: {}", e.toString());
        }
    }
}
