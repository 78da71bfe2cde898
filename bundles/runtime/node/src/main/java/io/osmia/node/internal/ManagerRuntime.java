package io.osmia.node.internal;

import io.osmia.ca.node.NodeCertificates;
import io.osmia.migrations.Migrations;
import io.osmia.raft.StateCopy;
import io.osmia.raft.node.RaftNode;
import io.osmia.roles.Leadership;
import io.osmia.roles.ManagerRole;
import io.osmia.roles.MemberChanges;
import io.osmia.roles.Membership;
import io.osmia.roles.MembershipException;
import io.osmia.roles.ReadBarrier;
import io.osmia.roles.Readiness;
import io.osmia.roles.RootKeyMaterial;
import io.osmia.roles.loops.Ticker;
import io.osmia.store.Store;
import io.osmia.store.StoreException;
import io.osmia.store.Table;
import io.osmia.transport.Endpoints;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.osgi.framework.BundleContext;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The manager part of this node: the replicated store and the role services that depend on it. A node may become a
 * manager several times; each period has a number of its own. Used by the node's thread only.
 */
final class ManagerRuntime implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ManagerRuntime.class);

    private static final Duration DISK_CHECK = Duration.ofSeconds(5);

    private static final Duration MIGRATION_PAUSE = Duration.ofSeconds(2);
    /** If all disks are full, the leadership must not keep circling. */
    private static final Duration AFTER_YIELDING = Duration.ofMinutes(10);

    private record Role(String nodeId, String clusterId) implements ManagerRole {}

    private record Lead(long term) implements Leadership {}

    private final int number;
    private final RaftNode raft;
    private final long raftId;
    private final NodeCertificates certificates;
    private final AddressAdvertiser address;
    private final RoleServices roles;
    private final RoleServices leadership;
    private final Ticker diskCheck;
    private final Consumer<NodeEvent> events;
    /** The term of this leadership, while the store refuses a migration. */
    private OptionalLong migratingTerm = OptionalLong.empty();

    private ManagerRuntime(
            int number,
            RaftNode raft,
            long raftId,
            NodeCertificates certificates,
            AddressAdvertiser address,
            BundleContext context,
            Consumer<NodeEvent> events) {
        this.number = number;
        this.events = events;
        this.raft = raft;
        this.raftId = raftId;
        this.certificates = certificates;
        this.address = address;
        this.roles = new RoleServices(context);
        this.leadership = new RoleServices(context);
        this.diskCheck = new Ticker("leader-disk", DISK_CHECK, this::yieldIfFull);
    }

    /** Takes ownership of the raft node and closes it in the end. */
    static ManagerRuntime begin(
            int number,
            RaftNode raft,
            long raftId,
            NodeCertificates certificates,
            AddressAdvertiser address,
            BundleContext context,
            Consumer<NodeEvent> events) {
        ManagerRuntime life = new ManagerRuntime(number, raft, raftId, certificates, address, context, events);
        life.listen();
        life.hold();
        return life;
    }

    private void listen() {
        // The listeners already answer, so the address cannot wait for the node's thread, which may be starting the leader's services.
        roles.follow(Endpoints.class, endpoints -> {
            address.bound(endpoints);
            events.accept(new NodeEvent.Bound(number));
        });
        raft.onFatal(why -> events.accept(new NodeEvent.Failed(why)));
        raft.onRemoved(() -> events.accept(new NodeEvent.Removed(number)));
        raft.onLeadership(term -> events.accept(new NodeEvent.Led(number, term)));
    }

    private void hold() {
        roles.hold(RootKeyMaterial.class, certificates.rootKeyMaterial());
        roles.hold(Membership.class, raft);
        roles.hold(MemberChanges.class, raft);
        roles.hold(ReadBarrier.class, raft);
        roles.hold(Readiness.class, raft);
        roles.hold(StateCopy.class, raft);
        roles.hold(Store.class, raft);
        roles.hold(ManagerRole.class, new Role(certificates.nodeId(), certificates.clusterId()));
    }

    boolean is(int life) {
        return number == life;
    }

    /**
     * Leadership was won (with its term) or lost. The service of the old leadership is removed before a new one is
     * registered.
     */
    void led(OptionalLong term, Consumer<RaftNode> found) {
        leadership.close();
        migratingTerm = OptionalLong.empty();
        if (term.isPresent()) {
            LOG.info("node: leads the cluster in term {}", term.getAsLong());
            found.accept(raft);
            lead(term.getAsLong());
        }
    }

    /** Tries the migrations again, unless the leadership in that term has ended. */
    void retryMigrations(long term) {
        if (migratingTerm.equals(OptionalLong.of(term))) {
            lead(term);
        }
    }

    /** No loop or call of the leader starts before the store is converted, since each would misread the old forms. */
    private void lead(long term) {
        try {
            Migrations.apply(raft, term);
        } catch (StoreException refused) {
            if (migratingTerm.isEmpty()) {
                LOG.warn(
                        "node: cannot convert the cluster state of an earlier release yet; this leader refuses changes"
                                + " until it can: {}",
                        refused.getMessage());
            }
            migratingTerm = OptionalLong.of(term);
            CompletableFuture.delayedExecutor(MIGRATION_PAUSE.toMillis(), TimeUnit.MILLISECONDS)
                    .execute(() -> events.accept(new NodeEvent.MigrationDue(number, term)));
            return;
        }
        migratingTerm = OptionalLong.empty();
        leadership.hold(Leadership.class, new Lead(term));
    }

    /** Whether the cluster object is missing in the store of a leader. */
    static boolean unfounded(RaftNode raft) {
        return raft.view().count(Table.CLUSTERS) == 0;
    }

    /** A leader with a full disk refuses the changes of the whole cluster, and replaces no task. Runs on the ticker's thread. */
    private void yieldIfFull() throws InterruptedException {
        if (leadsOthers() && raft.lacksSpace()) {
            try {
                raft.transferLeadership(OptionalLong.empty());
                LOG.warn("node: has handed over the leadership: {}", StoreException.Reason.NO_SPACE.text());
                Thread.sleep(AFTER_YIELDING);
            } catch (MembershipException e) {
                LOG.debug("node: keeps the leadership for now: {}", e.getMessage());
            }
        }
    }

    private boolean leadsOthers() {
        return raft.leader().filter(leader -> leader.raftId() == raftId).isPresent() && raft.members().size() > 1;
    }

    /** Transfers leadership first, so that the other managers need no election. */
    private void handOver() {
        if (!leadsOthers()) {
            return;
        }
        try {
            raft.transferLeadership(OptionalLong.empty());
        } catch (MembershipException e) {
            LOG.warn("node: stops without handing over leadership, the other managers will elect a leader: {}",
                    e.getMessage());
        }
    }

    @Override
    public void close() {
        diskCheck.close();
        address.close();
        handOver();
        leadership.close();
        roles.close();
        raft.close();
    }
}
