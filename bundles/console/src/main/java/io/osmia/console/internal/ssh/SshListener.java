package io.osmia.console.internal.ssh;

import io.grpc.Status;
import io.osmia.console.internal.gogo.ConsoleUser;
import io.osmia.console.internal.gogo.Consoles;
import io.osmia.roles.AuditTrail;
import io.osmia.text.HostPort;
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
import org.apache.sshd.common.config.keys.KeyUtils;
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

/** Listens for SSH. Keys only; consoles only: no files, no forwarding. */
final class SshListener implements SessionListener, AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(SshListener.class);
    private static final AttributeKey<AuthorizedKeys.Key> KEY = new AttributeKey<>();
    private static final int WORKERS = 2;
    private static final String WAY = "ssh";

    /** The fingerprint of the last key that a client offered in vain. */
    private static final AttributeKey<String> UNKNOWN_KEY = new AttributeKey<>();

    private final Path authorized;
    private final AuditTrail audit;
    private final SshServer server = SshServer.setUpDefaultServer();

    /**
     * @param hostKey where this node's key is, or is put when there is none
     * @param authorized read at each login, and each second while there are sessions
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
        server.setForwardingFilter(RejectAllForwardingFilter.INSTANCE);
        server.setShellFactory(channel -> new SshConsole(consoles, user(channel), ""));
        server.setCommandFactory((channel, line) -> new SshConsole(consoles, user(channel), line));
        CoreModuleProperties.NIO_WORKERS.set(server, WORKERS);
    }

    /** @throws IOException if it cannot listen, or the keys are not to be had; the message says what to do */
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
                if (key != null && keys.find(key.key()).filter(listed -> listed.role() == key.role()).isEmpty()) {
                    audit.refusal(user(session, key).refusalOf("SSH.Session"));
                    session.close(true);
                }
            }
        } catch (IOException e) {
            LOG.debug("ssh: sessions go on until the keys can be read: {}", e.getMessage());
        } catch (RuntimeException e) { // the scheduler would never run this again
            LOG.error("ssh: the keys of the sessions were not checked", e);
        }
    }

    private static ConsoleUser user(ChannelSession channel) {
        return user(channel.getServerSession(), key(channel.getServerSession()));
    }

    /** The user name of SSH is the client's choice, so the key gives the name. */
    private static ConsoleUser user(Session session, AuthorizedKeys.Key key) {
        String name = key.comment().isBlank() ? KeyUtils.getFingerPrint(key.key()) : key.comment();
        return new ConsoleUser(name, key.role(), WAY, address(session));
    }

    private static String address(Session session) {
        return String.valueOf(session.getRemoteAddress()).replaceFirst(".*/", "");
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

    /** Called again with the key that is then proven, so that of several the last one counts. */
    private boolean authenticate(String user, PublicKey shown, ServerSession session) {
        try {
            Optional<AuthorizedKeys.Key> key = AuthorizedKeys.read(authorized).find(shown);
            key.ifPresentOrElse(
                    known -> session.setAttribute(KEY, known),
                    () -> LOG.info("ssh: {} from {} is not let in: no line of {} has the key {}", plain(user),
                            session.getClientAddress(), authorized, KeyUtils.getFingerPrint(shown)));
            if (key.isEmpty()) {
                session.setAttribute(UNKNOWN_KEY, KeyUtils.getFingerPrint(shown));
            }
            return key.isPresent();
        } catch (IOException e) {
            LOG.warn("ssh: nobody is let in: {}", e.getMessage());
            return false;
        }
    }

    /** A client asks about each of its keys before it proves that one is its own; only then is somebody there. */
    @Override
    public void sessionEvent(Session session, SessionListener.Event event) {
        if (event == SessionListener.Event.Authenticated) {
            AuthorizedKeys.Key key = key(session);
            LOG.info("ssh: {} from {} is let in as {}, by the key {} ({})", plain(session.getUsername()),
                    session.getRemoteAddress(), key.role().word(), KeyUtils.getFingerPrint(key.key()), key.comment());
        }
    }

    /** What a client says may hold anything. */
    private static String plain(String text) {
        return text.replaceAll("\\p{Cntrl}", "?");
    }

    private static AuthorizedKeys.Key key(Session session) {
        return Objects.requireNonNull(session.getAttribute(KEY), "nobody is let in but by a key");
    }

    @Override
    public void close() {
        try {
            server.stop(true);
        } catch (IOException e) {
            LOG.warn("ssh: does not stop: {}", e.toString());
        }
    }
}
