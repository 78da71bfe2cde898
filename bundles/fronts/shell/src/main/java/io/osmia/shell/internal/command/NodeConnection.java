package io.osmia.shell.internal.command;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptors;
import io.grpc.MethodDescriptor;
import io.grpc.stub.AbstractStub;
import io.osmia.client.LookupException;
import io.osmia.client.OsmiaClient;
import io.osmia.client.connect.ManagerAddress;
import io.osmia.client.connect.SocketPath;
import io.osmia.shell.internal.text.AtTerminal;
import io.osmia.shell.process.Surroundings;
import io.osmia.wire.PolicyWarnings;
import io.osmia.wire.osmia.AlertsGrpc;
import io.osmia.wire.osmia.AuditGrpc;
import io.osmia.wire.osmia.AutoscalingGrpc;
import io.osmia.wire.osmia.BackupFilesGrpc;
import io.osmia.wire.osmia.ClientCertificatesGrpc;
import io.osmia.wire.osmia.ClusterBackupsGrpc;
import io.osmia.wire.osmia.DashboardsGrpc;
import io.osmia.wire.osmia.JobsGrpc;
import io.osmia.wire.osmia.LocalVolumesGrpc;
import io.osmia.wire.osmia.MachinesGrpc;
import io.osmia.wire.osmia.ManagerStateGrpc;
import io.osmia.wire.osmia.ManagersGrpc;
import io.osmia.wire.osmia.NodePluginsGrpc;
import io.osmia.wire.osmia.NodesGrpc;
import io.osmia.wire.osmia.PlacementsGrpc;
import io.osmia.wire.osmia.PlansGrpc;
import io.osmia.wire.osmia.PluginsGrpc;
import io.osmia.wire.osmia.PoliciesGrpc;
import io.osmia.wire.osmia.ProblemsGrpc;
import io.osmia.wire.osmia.PromotionsGrpc;
import io.osmia.wire.osmia.RebalancingGrpc;
import io.osmia.wire.osmia.RegistriesGrpc;
import io.osmia.wire.osmia.RevisionsGrpc;
import io.osmia.wire.osmia.ShellsGrpc;
import io.osmia.wire.osmia.StatisticsGrpc;
import io.osmia.wire.osmia.StopsGrpc;
import io.osmia.wire.osmia.TaskExecsGrpc;
import io.osmia.wire.osmia.TeamsGrpc;
import io.osmia.wire.osmia.VolumesGrpc;
import io.osmia.wire.swarmkit.CAGrpc;
import io.osmia.wire.swarmkit.ControlGrpc;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.ResourceAllocatorGrpc;
import io.osmia.wire.swarmkit.WatchGrpc;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** One command's connection to a node, opened at its first call. Its client and its stubs are thread-safe after that call. */
public final class NodeConnection {

    private static final Duration PLUGIN_BOUND = Duration.ofMinutes(2);
    private static final Duration PLAN_BOUND = Duration.ofMinutes(1);
    private static final Duration BACKUP_BOUND = Duration.ofMinutes(10);

    private final Surroundings surroundings;
    private final GlobalOptions options;
    private final MissingImages missingImages = new MissingImages();
    private @Nullable Channel channel;
    private volatile @Nullable SharedReads sharedReads;

    public NodeConnection(Surroundings surroundings, GlobalOptions options) {
        this.surroundings = surroundings;
        this.options = options;
    }

    public MissingImages missingImages() {
        return missingImages;
    }

    /** A connection with the same options to the node at another socket. */
    public NodeConnection at(Path socket) {
        return new NodeConnection(surroundings, options.at(socket));
    }

    /** The same connection with another standard output. */
    public NodeConnection printingTo(PrintStream out) {
        NodeConnection other = new NodeConnection(new Surroundings(surroundings.in(), out, surroundings.err(),
                surroundings.environment(), surroundings.home(), surroundings.clock(), surroundings.pause(),
                surroundings.connector()), options);
        other.channel = connection();
        return other;
    }

    public Surroundings surroundings() {
        return surroundings;
    }

    public PrintStream out() {
        PrintStream out = surroundings.out();
        return options.noTrunc() ? AtTerminal.whole(out) : out;
    }

    public PrintStream err() {
        return surroundings.err();
    }

    public Instant now() {
        return surroundings.clock().instant();
    }

    /** Whether the command runs in a shell of the node, whose files are not the user's. */
    public boolean isInNode() {
        return options.inNode;
    }

    /** False if a node runs the command, in one of its shells or for the thin client. */
    public boolean isInUsersFolder() {
        return !options.inNode && !options.forThinClient;
    }

    /** False with {@code --no-resolve}, which shows ids instead of names. */
    public boolean showsNames() {
        return !options.noResolve();
    }

    /** The socket that the flags, the environment or the defaults select. */
    public Path socket() {
        return SocketPath.chosen(options.socket(), surroundings.environment());
    }

    /** The node that the global flags name. It is not contacted. */
    public ManagerAddress address() {
        return options.place(surroundings.environment());
    }

    /** The name of the context that {@link #address} is from. */
    public Optional<String> context() {
        return options.context(surroundings.environment());
    }

    public ContextFiles contexts() {
        return new ContextFiles(surroundings.environment());
    }

    /** A connection to the cluster of a saved context. */
    public NodeConnection inContext(String name) {
        return new NodeConnection(surroundings, GlobalOptions.forContext(name));
    }

    /** The value of {@code --certificates}. */
    public Optional<Path> certificates() {
        return options.certificates();
    }

    /** The URLs in {@link #address}; none unless it is reached by SSH. */
    public List<String> sshHosts() {
        return address() instanceof ManagerAddress.Remote remote && NamedContext.isSsh(remote.address())
                ? NamedContext.hostsOf(remote)
                : List.of();
    }

    /** The context or the address; empty for a node of this machine. */
    public Optional<String> remoteName() {
        return context().or(() -> address() instanceof ManagerAddress.Remote remote ? Optional.of(remote.address())
                : Optional.empty());
    }

    /** A suffix for errors that names the socket if it was discovered, and is not that of the user's own quickstart. */
    public String whoWasAsked() {
        return channel == null
                ? ""
                : options.found(surroundings.environment())
                        .filter(path -> !path.resolveSibling("").endsWith(SocketPath.QUICKSTART))
                        .map(path -> " (the node at " + path + " was asked)")
                        .orElse("");
    }

    /** The client connects at its first call, so wrong usage is reported even if no node runs. */
    public OsmiaClient client() {
        Channel lazy = new Channel() {
            @Override
            public <Q, A> ClientCall<Q, A> newCall(MethodDescriptor<Q, A> method, CallOptions call) {
                return channel().newCall(method, call);
            }

            @Override
            public String authority() {
                return channel().authority();
            }
        };
        return OsmiaClient.over(lazy).withClock(surroundings.clock(), surroundings.pause());
    }

    /**
     * Starts reads that the command will make later, so that they take one round trip together. From now on equal calls share one
     * answer, so a command has to {@link #endReadAhead} before it writes or polls. Does nothing unless the manager is remote.
     *
     * @param reads each runs on its own thread, and must not print
     */
    public void readAhead(List<Runnable> reads) {
        if (reads.isEmpty() || !isInUsersFolder() || !(address() instanceof ManagerAddress.Remote)) {
            return;
        }
        sharedReads = new SharedReads(connection());
        // The task swallows a failure, which the command meets when it makes the read itself.
        reads.forEach(read -> Thread.ofVirtual().name("osmia-read-ahead").start(new FutureTask<>(read, true)));
    }

    public void endReadAhead() {
        sharedReads = null;
    }

    /** The node with this name or id. As for Docker, {@code self} is the node that answers, unless a node has this name. */
    public Node node(String given) {
        try {
            return client().nodes().get(given);
        } catch (LookupException e) {
            String own = given.equals("self") ? OptionalQueries.nodeId(this) : "";
            if (own.isEmpty()) {
                throw e;
            }
            return client().nodes().get(own);
        }
    }

    public ControlGrpc.ControlBlockingStub control() {
        return bounded(ControlGrpc.newBlockingStub(channel()));
    }

    /** A stub with linearizable reads, also without {@code --linearizable}. */
    public ControlGrpc.ControlBlockingStub upToDateControl() {
        return client().linearizable().control();
    }

    /** A stub with linearizable reads, also without {@code --linearizable}. */
    public CAGrpc.CABlockingStub upToDateCa() {
        return bounded(CAGrpc.newBlockingStub(client().linearizable().channel()));
    }

    public PluginsGrpc.PluginsBlockingStub plugins() {
        return bounded(PluginsGrpc.newBlockingStub(channel()));
    }

    /** The deadline leaves the node time to give up on a plugin that does not start. */
    public PluginsGrpc.PluginsBlockingStub pluginChanges() {
        return PluginsGrpc.newBlockingStub(channel()).withDeadlineAfter(PLUGIN_BOUND.toSeconds(), TimeUnit.SECONDS);
    }

    /** An asynchronous stub for sending a jar, with the deadline of {@link #pluginChanges()}. */
    public PluginsGrpc.PluginsStub pluginUploads() {
        return PluginsGrpc.newStub(channel()).withDeadlineAfter(PLUGIN_BOUND.toSeconds(), TimeUnit.SECONDS);
    }

    /** A stub for the plugins of any node, with the deadline of {@link #pluginChanges()}. */
    public NodePluginsGrpc.NodePluginsStub nodePlugins() {
        return NodePluginsGrpc.newStub(channel()).withDeadlineAfter(PLUGIN_BOUND.toSeconds(), TimeUnit.SECONDS);
    }

    public ManagersGrpc.ManagersBlockingStub managers() {
        return bounded(ManagersGrpc.newBlockingStub(channel()));
    }

    public ManagerStateGrpc.ManagerStateBlockingStub managerState() {
        return bounded(ManagerStateGrpc.newBlockingStub(channel()));
    }

    /** The deadline leaves time to transfer a large state. */
    public ManagerStateGrpc.ManagerStateBlockingStub backups() {
        return ManagerStateGrpc.newBlockingStub(channel())
                .withDeadlineAfter(BACKUP_BOUND.toSeconds(), TimeUnit.SECONDS);
    }

    public ClientCertificatesGrpc.ClientCertificatesBlockingStub clientCertificates() {
        return bounded(ClientCertificatesGrpc.newBlockingStub(channel()));
    }

    public TeamsGrpc.TeamsBlockingStub teams() {
        return bounded(TeamsGrpc.newBlockingStub(channel()));
    }

    public DashboardsGrpc.DashboardsBlockingStub dashboards() {
        return bounded(DashboardsGrpc.newBlockingStub(channel()));
    }

    public AuditGrpc.AuditBlockingStub audit() {
        return bounded(AuditGrpc.newBlockingStub(channel()));
    }

    public PlacementsGrpc.PlacementsBlockingStub placements() {
        return bounded(PlacementsGrpc.newBlockingStub(channel()));
    }

    public NodesGrpc.NodesBlockingStub nodes() {
        return bounded(NodesGrpc.newBlockingStub(channel()));
    }

    /** Has a long deadline, for the removal of images; the leader bounds the other calls. */
    public MachinesGrpc.MachinesBlockingStub machines() {
        return MachinesGrpc.newBlockingStub(channel()).withDeadlineAfter(BACKUP_BOUND.toSeconds(), TimeUnit.SECONDS);
    }

    public ClusterBackupsGrpc.ClusterBackupsBlockingStub clusterBackups() {
        return ClusterBackupsGrpc.newBlockingStub(channel()).withDeadlineAfter(BACKUP_BOUND.toSeconds(),
                TimeUnit.SECONDS);
    }

    public StatisticsGrpc.StatisticsBlockingStub statistics() {
        return bounded(StatisticsGrpc.newBlockingStub(channel()));
    }

    public AutoscalingGrpc.AutoscalingBlockingStub autoscaling() {
        return bounded(AutoscalingGrpc.newBlockingStub(channel()));
    }

    public LocalVolumesGrpc.LocalVolumesBlockingStub localVolumes() {
        return bounded(LocalVolumesGrpc.newBlockingStub(channel()));
    }

    /** For the calls that read restic's repository. */
    public LocalVolumesGrpc.LocalVolumesBlockingStub volumeBackups() {
        return localVolumes().withDeadlineAfter(BACKUP_BOUND);
    }

    /** Without a time limit, since a file can have any size. */
    public BackupFilesGrpc.BackupFilesBlockingStub backupFiles() {
        return BackupFilesGrpc.newBlockingStub(client().channel());
    }

    public RebalancingGrpc.RebalancingBlockingStub rebalancing() {
        return bounded(RebalancingGrpc.newBlockingStub(channel()));
    }

    public JobsGrpc.JobsBlockingStub jobs() {
        return bounded(JobsGrpc.newBlockingStub(channel()));
    }

    /** The deadline is longer than the leader's limit for a plan. */
    public PlansGrpc.PlansBlockingStub plans() {
        return PlansGrpc.newBlockingStub(channel()).withDeadlineAfter(PLAN_BOUND);
    }

    public ProblemsGrpc.ProblemsBlockingStub problems() {
        return bounded(ProblemsGrpc.newBlockingStub(channel()));
    }

    public AlertsGrpc.AlertsBlockingStub alerts() {
        return bounded(AlertsGrpc.newBlockingStub(channel()));
    }

    public PoliciesGrpc.PoliciesBlockingStub policies() {
        return PoliciesGrpc.newBlockingStub(channel()).withDeadlineAfter(PLAN_BOUND);
    }

    public PromotionsGrpc.PromotionsBlockingStub promotions() {
        return bounded(PromotionsGrpc.newBlockingStub(channel()));
    }

    public StopsGrpc.StopsBlockingStub stops() {
        return bounded(StopsGrpc.newBlockingStub(channel()));
    }

    public RevisionsGrpc.RevisionsBlockingStub revisions() {
        return bounded(RevisionsGrpc.newBlockingStub(channel()));
    }

    public RegistriesGrpc.RegistriesBlockingStub registries() {
        return bounded(RegistriesGrpc.newBlockingStub(channel()));
    }

    public VolumesGrpc.VolumesBlockingStub volumes() {
        return bounded(VolumesGrpc.newBlockingStub(channel()));
    }

    /** No deadline: a watch runs until the user ends it. */
    public WatchGrpc.WatchBlockingStub watch() {
        return WatchGrpc.newBlockingStub(channel());
    }

    /** No deadline: a session runs until the user ends it. */
    public ShellsGrpc.ShellsStub shells() {
        return ShellsGrpc.newStub(channel());
    }

    /** No deadline: a program may run for any time. */
    public TaskExecsGrpc.TaskExecsStub taskExecs() {
        return TaskExecsGrpc.newStub(channel());
    }

    /** Attaches containers of the connected node to networks. */
    public ResourceAllocatorGrpc.ResourceAllocatorBlockingStub attachments() {
        return bounded(ResourceAllocatorGrpc.newBlockingStub(channel()));
    }

    private static <S extends AbstractStub<S>> S bounded(S stub) {
        return stub.withDeadlineAfter(OsmiaClient.CALL_TIMEOUT);
    }

    private Channel channel() {
        return Objects.requireNonNullElseGet(sharedReads, this::connection);
    }

    private Channel connection() {
        Channel open = channel;
        if (open == null) {
            open = surroundings.connector().connect(options.place(surroundings.environment()));
            if (options.linearizable()) {
                open = OsmiaClient.over(open).linearizable().channel();
            }
            open = ClientInterceptors.intercept(open, PolicyWarnings.to(text -> Warning.print(this, text)));
            channel = open;
        }
        return open;
    }
}
