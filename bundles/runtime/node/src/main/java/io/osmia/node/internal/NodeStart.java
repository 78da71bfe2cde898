package io.osmia.node.internal;

import static io.osmia.settings.node.NodeSetting.ADVERTISE_RAFT_API;
import static io.osmia.settings.node.NodeSetting.ADVERTISE_REMOTE_API;
import static io.osmia.settings.node.NodeSetting.AUTOLOCK;
import static io.osmia.settings.node.NodeSetting.AVAILABILITY;
import static io.osmia.settings.node.NodeSetting.EXPIRED_GRACE;
import static io.osmia.settings.node.NodeSetting.FORCE_NEW_CLUSTER;
import static io.osmia.settings.node.NodeSetting.JOIN_ADDR;
import static io.osmia.settings.node.NodeSetting.JOIN_TOKEN;
import static io.osmia.settings.node.NodeSetting.LISTEN_REMOTE_API;
import static io.osmia.settings.node.NodeSetting.SEAL;
import static io.osmia.settings.node.NodeSetting.UNLOCK_KEY;
import static java.util.Objects.requireNonNull;
import io.osmia.ca.CaException;
import io.osmia.ca.Join;
import io.osmia.ca.KeyOptions;
import io.osmia.ca.LogKeyFetcher;
import io.osmia.ca.node.NodeCertificates;
import io.osmia.model.BackupFile;
import io.osmia.model.UnlockKey;
import io.osmia.raft.Exclusion;
import io.osmia.raft.RaftConfig;
import io.osmia.raft.RaftConfig.Addresses;
import io.osmia.raft.RaftIdentity;
import io.osmia.raft.RaftLimits;
import io.osmia.raft.StateException;
import io.osmia.raft.node.RaftNode;
import io.osmia.raft.node.RaftState;
import io.osmia.roles.Clock;
import io.osmia.roles.Ids;
import io.osmia.roles.LogTimings;
import io.osmia.roles.Remotes;
import io.osmia.roles.Remotes.Remote;
import io.osmia.text.HostPort;
import io.osmia.transport.MachineAddresses;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens the state directory: the certificates and the replicated store, which must belong to the same cluster and node.
 * When that fails, the exception names the file and the reason, and nothing is changed.
 */
final class NodeStart {

    private static final Logger LOG = LoggerFactory.getLogger(NodeStart.class);

    private final Settings settings;
    private final Path stateDir;
    private final Clock clock;
    private final Ids ids;
    private final LogTimings timings;
    private boolean forceNewCluster;

    NodeStart(Settings settings, Clock clock, Ids ids, LogTimings timings) {
        this.settings = settings;
        this.stateDir = settings.stateDir();
        this.clock = clock;
        this.ids = ids;
        this.timings = timings;
        this.forceNewCluster = settings.isOn(FORCE_NEW_CLUSTER);
    }

    /**
     * The managers known from earlier runs, plus the one given for joining (rule 7.14.4). A service unit passes that
     * address at every start, even if the manager no longer exists.
     */
    Remotes remotes() {
        List<Remote> before = settings.isOn(FORCE_NEW_CLUSTER) ? List.of() : knownBefore();
        AtomicReference<Optional<Remotes>> made = new AtomicReference<>(Optional.empty());
        WeightedRemotes remotes = new WeightedRemotes(
                new SplittableRandom(), () -> requireNonNull(made.get()).ifPresent(this::remember));
        before.forEach(manager -> remotes.observe(manager, Remotes.SERVED));
        made.set(Optional.of(remotes));
        String join = settings.get(JOIN_ADDR);
        if (!join.isEmpty() && before.stream().noneMatch(manager -> manager.address().equals(join))) {
            remotes.observe(new Remote("", join), Remotes.SERVED);
        }
        return remotes;
    }

    private List<Remote> knownBefore() {
        KnownManagers known = new KnownManagers(stateDir);
        if (settings.get(JOIN_ADDR).isEmpty()) {
            return known.read();
        }
        if (!NodeCertificates.exists(stateDir.resolve("certificates"))) {
            return List.of(); // a stored list would belong to a former cluster
        }
        try {
            // The flag replaces the address of an earlier one.
            return known.read().stream().filter(manager -> !manager.nodeId().isEmpty()).toList();
        } catch (StateException e) {
            LOG.warn("node: using only {} to find the managers: {}", settings.get(JOIN_ADDR), e.getMessage());
            return List.of();
        }
    }

    /**
     * Stores the managers, but only once the node is in a cluster: if joining has failed, the user may still found a
     * cluster or join another one.
     */
    private void remember(Remotes managers) {
        if (!NodeCertificates.exists(stateDir.resolve("certificates"))) {
            return;
        }
        try {
            new KnownManagers(stateDir).write(managers.all());
        } catch (IOException e) {
            LOG.warn("node: cannot store the list of known managers, so its next start may use outdated addresses: {}",
                    e.toString());
        }
    }

    /**
     * The certificates: those on disk; otherwise, with an address to join through, new ones from a manager; otherwise
     * self-made ones for a new cluster.
     *
     * @throws StateException or {@link CaException} when the node must not start
     */
    NodeCertificates certificates(Remotes remotes) {
        RaftState.finishWipe(stateDir);
        Optional<RaftIdentity> raft = RaftState.identity(stateDir);
        Path folder = stateDir.resolve("certificates");
        if (raft.isPresent() && !Files.exists(folder.resolve("swarm-node.crt"))) {
            throw new StateException(
                    folder.resolve("swarm-node.crt"),
                    "is missing, but raft/ holds the state of cluster " + raft.get().clusterId()
                            + "; put the certificates back from a backup, or move the state directory away");
        }
        if (raft.isEmpty() && hasLog()) {
            throw lost(stateDir.resolve("raft").resolve("member"));
        }
        if (settings.get(JOIN_ADDR).isEmpty() || NodeCertificates.exists(folder)) {
            if (!NodeCertificates.exists(folder) && Files.exists(KnownManagers.file(stateDir))) {
                throw new StateException(
                        folder,
                        "is missing, but this node was in a cluster before; put it back from a backup, or move the"
                                + " state directory away");
            }
            NodeCertificates certificates = NodeCertificates.loadOrCreate(folder, ids, clock, keyOptions());
            raft.ifPresent(identity -> check(identity, certificates));
            return certificates;
        }
        return NodeCertificates.join(
                folder,
                join(),
                remotes,
                clock,
                keyOptions());
    }

    private Join join() {
        Optional<String> token = Optional.of(settings.get(JOIN_TOKEN)).filter(given -> !given.isEmpty());
        return new Join(settings.get(JOIN_ADDR), token, settings.get(AVAILABILITY));
    }

    /** Why the node must not go on with its flags for joining (rule 7.14.4). May block for a minute. */
    Optional<String> joinRefusal(NodeCertificates certificates, Remotes remotes) {
        String address = settings.get(JOIN_ADDR);
        if (address.isEmpty()) {
            return Optional.empty();
        }
        String text = "--join-addr " + address + " has no effect: this node is already in cluster "
                + certificates.clusterId();
        try {
            if (NodeCertificates.leadsAwayFrom(join(), certificates.rootPem(),
                    new WeightedRemotes(new SplittableRandom(), () -> {}),
                    clock)) {
                return Optional.of(text
                        + ", and that manager is in another one. To stay, remove the flag and the token. To move, run"
                        + " 'osmia node leave --force', which deletes this node's copy of the present cluster; unless that is empty,"
                        + " first back it up and demote this node");
            }
            if (remotes.all().stream().map(Remote::nodeId).filter(id -> !id.isEmpty()).toList()
                    .equals(List.of(certificates.nodeId()))) {
                LOG.warn("node: {}, as its only manager", text);
            }
        } catch (CaException e) {
            LOG.warn("node: {}, and the join token is not for that cluster's present root", text);
        }
        return Optional.empty();
    }

    private KeyOptions keyOptions() {
        Optional<byte[]> key = settings.get(UNLOCK_KEY).isEmpty()
                ? Optional.empty()
                : Optional.of(UnlockKey.parse(settings.get(UNLOCK_KEY)));
        return new KeyOptions(key, settings.isOn(AUTOLOCK), settings.isOn(FORCE_NEW_CLUSTER),
                settings.duration(EXPIRED_GRACE));
    }

    private static StateException lost(Path what) {
        return new StateException(what, "is missing, but this node was a manager before; " + StateException.WAYS_BACK);
    }

    private boolean hasLog() {
        Path folder = stateDir.resolve("raft");
        if (!Files.isDirectory(folder)) {
            return false;
        }
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.anyMatch(Files::isDirectory);
        } catch (IOException e) {
            throw new StateException(folder, "cannot be read: " + e, e);
        }
    }

    private void check(RaftIdentity raft, NodeCertificates certificates) {
        if (!raft.clusterId().equals(certificates.clusterId())) {
            throw new StateException(
                    stateDir.resolve("raft"),
                    "is the state of cluster " + raft.clusterId()
                            + ", but the certificate in certificates/ is of cluster "
                            + certificates.clusterId() + "; the two do not belong together");
        }
        if (!raft.nodeId().equals(certificates.nodeId())) {
            throw new StateException(
                    stateDir.resolve("raft"),
                    "is the state of node " + raft.nodeId() + ", but the certificate in certificates/ is of node "
                            + certificates.nodeId() + "; the two do not belong together");
        }
    }

    /**
     * The replicated store of this manager: the one on disk; otherwise an empty one that waits to be added to the raft
     * group, or that of a new cluster.
     *
     * @param excluded decides which nodes may not use the raft port although their certificate is valid
     */
    RaftNode raft(NodeCertificates certificates, Remotes remotes, Exclusion excluded) {
        Optional<RaftIdentity> known = RaftState.identity(stateDir);
        RaftIdentity identity = known.orElseGet(
                () -> new RaftIdentity(certificates.clusterId(), RaftState.newRaftId(), certificates.nodeId()));
        RaftConfig.Start how = known.isPresent() ? recovery() : birth(certificates, remotes);
        String api =
                settings.get(ADVERTISE_REMOTE_API).isEmpty() ? settings.get(LISTEN_REMOTE_API)
                        : settings.get(ADVERTISE_REMOTE_API);
        return RaftNode.open(new RaftConfig(
                stateDir,
                identity,
                how,
                new Addresses(api, settings.listenRaftApi(), settings.get(ADVERTISE_RAFT_API)),
                clock,
                RaftLimits.DEFAULT,
                certificates,
                certificates.logKeys(),
                excluded,
                version -> fetch(new LogKeyFetcher(certificates.channels(), remotes, certificates.logKeys()), version),
                settings.isOn(SEAL),
                timings));
    }

    /** Empty if a flag names this manager's address. Call it after {@link #raft}, before the manager serves its own agent. */
    Optional<LearnedAddress> learnedAddress(String nodeId, Remotes remotes) {
        if (!settings.get(ADVERTISE_REMOTE_API).isEmpty()
                || !HostPort.parse(settings.get(LISTEN_REMOTE_API)).isWildcard()) {
            LearnedAddress.forget(stateDir);
            return Optional.empty();
        }
        List<String> listed = remotes.all().stream().filter(remote -> remote.nodeId().equals(nodeId))
                .map(remote -> HostPort.parse(remote.address()).host()).toList();
        return Optional.of(new LearnedAddress(stateDir, listed, MachineAddresses::has));
    }

    private static void fetch(LogKeyFetcher keys, int version) {
        try {
            keys.fetch();
        } catch (CaException e) {
            LOG.warn("node: cannot fetch version {} of the key that encrypts the Raft log: {}",
                    version, e.getMessage());
        }
    }

    /**
     * The other managers are only given up at the first start of raft in this process: if the node becomes a manager
     * again later, it joins normally.
     */
    private RaftConfig.Start recovery() {
        boolean alone = forceNewCluster;
        forceNewCluster = false;
        if (alone) {
            return RaftConfig.Start.FORCE_NEW;
        }
        // Without a list of managers, an earlier start crashed while founding the cluster, so the founding is repeated.
        return Files.exists(KnownManagers.file(stateDir)) ? RaftConfig.Start.RECOVER : RaftConfig.Start.FOUND;
    }

    private RaftConfig.Start birth(NodeCertificates certificates, Remotes remotes) {
        if (remotes.all().stream().anyMatch(remote -> !remote.nodeId().equals(certificates.nodeId()))) {
            return RaftConfig.Start.JOIN;
        }
        // A log key is created together with the log. So if there is a key but no log, the log was lost.
        boolean sealed = !certificates.logKeys().versions().isEmpty();
        if (sealed || Files.exists(KnownManagers.file(stateDir))) {
            throw lost(stateDir.resolve("raft"));
        }
        return RaftConfig.Start.FOUND;
    }

    /** A worker must not keep the cluster's secrets. */
    void wipeBackups() {
        File folder = stateDir.resolve(BackupFile.FOLDER).toFile();
        Stream.concat(Stream.ofNullable(Files.isSymbolicLink(folder.toPath()) ? null : folder.listFiles())
                .flatMap(Stream::of), Stream.of(folder, stateDir.resolve(BackupFile.KEY).toFile()))
                .filter(file -> file.exists() && !file.delete())
                .forEach(file -> LOG.warn("node: cannot delete {}; delete it yourself, because a worker must not keep"
                        + " the cluster's backups or their key", file));
    }

    /** Deletes all raft data of this node. */
    void wipeRaft() {
        RaftState.wipe(stateDir);
    }
}
