package io.osmia.node.internal;

import static io.osmia.settings.node.NodeSetting.FORCE_NEW_CLUSTER;
import static io.osmia.settings.node.NodeSetting.LISTEN_CONTROL_API;
import io.osmia.ca.CaException;
import io.osmia.ca.KeyFile;
import io.osmia.ca.node.CertificateRenewal;
import io.osmia.ca.node.NodeCertificates;
import io.osmia.raft.node.RaftNode;
import io.osmia.raft.node.RaftState;
import io.osmia.roles.Channels;
import io.osmia.roles.Clock;
import io.osmia.roles.Credentials;
import io.osmia.roles.JournalKey;
import io.osmia.roles.LogKeys;
import io.osmia.roles.Remotes;
import io.osmia.roles.SessionNews;
import io.osmia.roles.StartFailure;
import io.osmia.roles.WorkerRole;
import io.osmia.store.Table;
import io.osmia.transport.FormerManager;
import io.osmia.wire.swarmkit.Cluster;
import io.osmia.wire.swarmkit.IssuanceStatus;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.NodeRole;
import io.osmia.wire.swarmkit.SessionMessage;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.Arrays;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.BundleContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The main loop of a node: it is always a worker, and a manager as long as its certificate says so (rule 7.14). Runs on
 * one thread.
 */
final class NodeLoop implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(NodeLoop.class);

    /** How long a removed manager waits for a worker's certificate; it waits this long twice (rule 7.14.2). */
    private static final Duration DEMOTION = Duration.ofSeconds(16);

    private record Role(String nodeId, String clusterId) implements WorkerRole {}

    /**
     * The manager state of this node. A new certificate switches between {@link Nothing} and {@link Managing}. Removal
     * from the raft group leads from {@link Managing} to {@link Demoted}; a worker's certificate, or the end of the
     * wait, leads from there to one of the other two.
     */
    private sealed interface State {

        record Nothing() implements State {}

        record Managing(ManagerRuntime life) implements State {}

        /**
         * Raft has removed this manager; the node waits for a worker's certificate.
         *
         * @param ends {@link System#nanoTime} of the end of the wait
         * @param second whether this is the second wait, after the node has requested a certificate itself
         */
        record Demoted(long ends, boolean second) implements State {

            static Demoted waiting(boolean second) {
                return new Demoted(System.nanoTime() + DEMOTION.toNanos(), second);
            }
        }
    }

    private final BundleContext context;
    private final Settings settings;
    private final NodeStart start;
    private final Clock clock;
    private final BlockingQueue<NodeEvent> events;
    private final NodeCertificates certificates;
    private final Remotes remotes;
    private final CertificateRenewal renewal;
    private final RoleServices roles;
    private final CloneGuard cloneGuard;

    /** The raft node of the current manager; read in handshakes of the raft port. */
    private volatile @Nullable RaftNode store;

    private final ReadyNotice notice;
    private State state = new State.Nothing();
    private int lives;

    /** Written by the node's thread, read by the renewal's thread. */
    private volatile Wish asked = Wish.NONE;

    private boolean rotating;

    NodeLoop(
            BundleContext context,
            Settings settings,
            NodeStart start,
            Clock clock,
            BlockingQueue<NodeEvent> events,
            NodeCertificates certificates,
            Remotes remotes) {
        this.context = context;
        this.settings = settings;
        this.start = start;
        this.clock = clock;
        this.events = events;
        this.certificates = certificates;
        this.remotes = remotes;
        this.cloneGuard = new CloneGuard(settings.stateDir(), certificates.nodeId(), certificates.channels(), remotes,
                settings.isOn(FORCE_NEW_CLUSTER));
        this.roles = new RoleServices(context);
        this.notice = new ReadyNotice(settings.path(LISTEN_CONTROL_API));
        this.renewal = new CertificateRenewal(certificates, remotes, clock, this::controlSocket);
    }

    /**
     * Control socket for reaching the CA of this manager. Empty on a worker, and on a manager that is being demoted,
     * because its socket may close during the request. Called on the renewal's thread.
     */
    private Optional<Path> controlSocket() {
        RaftNode raft = store;
        if (certificates.expired() && raft != null
                && raft.leader().filter(leader -> !leader.nodeId().equals(certificates.nodeId())).isPresent()) {
            return Optional.empty(); // the leader takes no forwarded call from this manager
        }
        return certificates.role().equals(Credentials.MANAGER_NAME) && asked.role() != NodeRole.WORKER
                ? Optional.of(settings.path(LISTEN_CONTROL_API))
                : Optional.empty();
    }

    /** Runs until the node is stopped. */
    void run() throws InterruptedException {
        certificates.onChange(() -> events.add(new NodeEvent.Certified()));
        roles.hold(Credentials.class, certificates);
        roles.hold(Channels.class, certificates.channels());
        roles.hold(LogKeys.class, certificates.logKeys());
        roles.hold(JournalKey.class, certificates::journalKey);
        roles.hold(KeyFile.class, certificates);
        roles.hold(Remotes.class, remotes);
        roles.follow(StartFailure.class, failure -> events.add(new NodeEvent.Failed(failure.message())));
        roles.hold(SessionNews.class, message -> events.add(new NodeEvent.Told(message)));
        if (certificates.expired()) {
            LOG.warn("node: its certificate has expired; the managers renew it within their --expired-grace, a week by"
                    + " default. After that time, start all managers with a longer one");
        }
        // Taking over workloads that are still running does not require a manager.
        roles.hold(WorkerRole.class, new Role(certificates.nodeId(), certificates.clusterId()));
        certified();
        renewal.start();
        LOG.info("node {} of cluster {} is up as {}", certificates.nodeId(), certificates.clusterId(),
                certificates.role());
        while (true) {
            NodeEvent event = next();
            switch (event) {
                case null -> waitedLongEnough();
                case NodeEvent.Stop() -> {
                    return;
                }
                case NodeEvent.Failed(var why) -> {
                    new OwnerReports(context).failed(new IllegalStateException(why));
                    return;
                }
                case NodeEvent.Led(var life, var term) when isCurrent(life) -> current().led(term, this::found);
                case NodeEvent.MigrationDue(var life, var term) when isCurrent(life) -> current().retryMigrations(term);
                case NodeEvent.Bound(var life) when isCurrent(life) -> notice.serves();
                case NodeEvent.Removed(var life) when isCurrent(life) -> removed();
                case NodeEvent.Certified() -> certified();
                case NodeEvent.Told(var message) -> {
                    notice.hasSession();
                    told(message);
                }
                default -> LOG.debug("node: ignoring {}, an event from an earlier period as a manager", event);
            }
            notice.text(state instanceof State.Managing).ifPresent(this::announce);
        }
    }

    private void announce(String ready) {
        LOG.info("node: {}", ready);
        new OwnerReports(context).ready();
    }

    private @Nullable NodeEvent next() throws InterruptedException {
        return state instanceof State.Demoted demoted
                ? events.poll(demoted.ends() - System.nanoTime(), TimeUnit.NANOSECONDS)
                : events.take();
    }

    private boolean isCurrent(int life) {
        return state instanceof State.Managing(var current) && current.is(life);
    }

    private ManagerRuntime current() {
        if (state instanceof State.Managing(var life)) {
            return life;
        }
        throw new IllegalStateException("not a manager");
    }

    /** Adapts the node's state to the role in its certificate. */
    private void certified() {
        boolean mayManage = certificates.role().equals(Credentials.MANAGER_NAME);
        if (mayManage) {
            if (state instanceof State.Nothing && cloneGuard.mayManage()) {
                beginManager();
            }
            return;
        }
        if (state instanceof State.Managing) {
            LOG.info("node: is no longer a manager, and continues as a worker");
        }
        endManager();
        start.wipeRaft();
        start.wipeBackups();
    }

    private void beginManager() {
        RaftNode raft = start.raft(certificates, remotes, this::exclusion);
        store = raft;
        long raftId = RaftState.raftId(settings.stateDir()).orElseThrow();
        AddressAdvertiser address = new AddressAdvertiser(raft, raftId, certificates, remotes,
                start.learnedAddress(certificates.nodeId(), remotes).orElse(null));
        state = new State.Managing(
                ManagerRuntime.begin(++lives, raft, raftId, certificates, address, context, events::add));
    }

    /** Why a node may not use the raft port although it has a manager's certificate; empty when it may. */
    private Optional<String> exclusion(String nodeId, X509Certificate certificate) {
        RaftNode present = store;
        // The list of removed nodes forgets expired certificates, and may not be applied before there is a leader.
        if (clock.now().isAfter(certificate.getNotAfter().toInstant())
                && (present == null
                        || present.members().stream().noneMatch(member -> member.nodeId().equals(nodeId)))) {
            return Optional.of("is not a member of the raft group, and its certificate has expired");
        }
        if (present == null) {
            return Optional.empty();
        }
        Cluster cluster = present.view().get(Table.CLUSTERS, certificates.clusterId());
        if (cluster != null && cluster.containsBlacklistedCertificates(nodeId)) {
            return Optional.of("was removed from the cluster");
        }
        Node node = present.view().get(Table.NODES, nodeId);
        return FormerManager.is(node, certificate, Optional.of(present))
                ? Optional.of("was demoted, and still presents its manager certificate")
                : Optional.empty();
    }

    private void endManager() {
        State former = state;
        state = new State.Nothing();
        store = null;
        if (former instanceof State.Managing(var life)) {
            life.close();
        }
    }

    /** Rule 7.14.2: either a worker's certificate will arrive soon, or the removal was a mistake. */
    private void removed() {
        LOG.warn("node: was removed from the raft group, stops being a manager");
        endManager();
        start.wipeRaft();
        start.wipeBackups();
        state = State.Demoted.waiting(false);
        certified();
    }

    private void waitedLongEnough() {
        if (state instanceof State.Demoted demoted && demoted.second()) {
            LOG.warn("node: was removed from the raft group, but is a manager by its certificate: joining again");
            beginManager();
        } else {
            state = State.Demoted.waiting(true);
            renewal.renewNow();
        }
    }

    private void told(SessionMessage message) {
        if (cloneGuard.releasedBySession()) {
            certified();
        }
        if (message.hasNode()) {
            follow(message.getNode());
            rotate(message.getNode().getCertificate().getStatus().getState() == IssuanceStatus.State.ROTATE);
        }
        byte[] root = message.getRootCA().toByteArray();
        if (root.length > 0 && !Arrays.equals(root, certificates.rootPem())) {
            trust(root);
        }
    }

    /**
     * Requests a certificate with the desired role (rule 7.6.3). The managers issue it only after they have changed the
     * node's observed role; so when that changes, the certificate is requested again.
     */
    private void follow(Node node) {
        NodeRole desired = node.getSpec().getDesiredRole();
        String wanted = desired == NodeRole.MANAGER ? Credentials.MANAGER_NAME : Credentials.WORKER_NAME;
        Wish wish = new Wish(desired, node.getRole() == desired);
        if (wish.equals(asked)) {
            return;
        }
        asked = wish;
        if (!wanted.equals(certificates.role())) {
            LOG.info("node: is to become {}", wanted);
        }
        renewal.expectRole(wanted);
    }

    /**
     * The role that the managers want this node to have.
     *
     * @param granted whether a renewal would return a certificate with that role now
     */
    private record Wish(NodeRole role, boolean granted) {
        static final Wish NONE = new Wish(NodeRole.UNRECOGNIZED, false);
    }

    private void rotate(boolean wanted) {
        if (wanted && !rotating) {
            renewal.renewNow();
        }
        rotating = wanted;
    }

    /** Rule 7.6.6. */
    private void trust(byte[] root) {
        try {
            if (certificates.trust(root)) {
                LOG.info("node: trusts a new root");
            }
        } catch (CaException e) {
            LOG.warn("node: cannot accept the new root CA certificate from the managers, and keeps the previous"
                    + " one: {}", e.getMessage());
        }
    }

    /**
     * Replaces the root when its key is lost. The key is stored in the cluster object only. If an earlier start crashed
     * before that object was committed, the key is gone; but nobody has seen that root yet, so a new one can take its
     * place.
     */
    private void found(RaftNode raft) {
        boolean keyless = certificates.rootKeyMaterial().keyPem().length == 0;
        if (keyless && ManagerRuntime.unfounded(raft) && raft.members().size() < 2) {
            LOG.info("node: the initialization of the cluster was interrupted; creating a new root certificate");
            certificates.foundAnew(clock);
        }
    }

    @Override
    public void close() {
        renewal.close();
        endManager();
        roles.close();
    }
}
