package io.osmia.listener;

import static org.assertj.core.api.Assertions.assertThat;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientInterceptors;
import io.grpc.Metadata;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.osmia.listener.calls.RawBytes;
import io.osmia.listener.services.KnownService;
import io.osmia.roles.Credentials;
import io.osmia.wire.MethodRoles;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Certificates of people and programs. */
class ClientRightsTest {

    private static final String CONTROL = "docker.swarmkit.v1.Control/";

    private static final List<String> READS = List.of(
            CONTROL + "ListNodes", CONTROL + "GetService", CONTROL + "ListSecrets", "osmia.v1.Nodes/ListEvidence",
            "osmia.v1.Placements/ListObjections", "osmia.v1.TaskLogs/ReadLogs", "docker.swarmkit.v1.Logs/SubscribeLogs",
            "osmia.v1.Plugins/ListPlugins", "docker.swarmkit.v1.Watch/Watch", CONTROL + "ListClusters",
            "osmia.v1.Statistics/ListUsage", "osmia.v1.Statistics/ListMachineLoads",
            "osmia.v1.Statistics/ListRouteTraffic",
            "osmia.v1.Autoscaling/GetAutoscaling",
            "osmia.v1.Jobs/ListJobRuns", "osmia.v1.ManagerState/GetManagerStatus", "grpc.health.v1.Health/Check",
            "osmia.v1.Engines/Read", "osmia.v1.ClusterBackups/ListBackups", "osmia.v1.Machines/GetSpace",
            "osmia.v1.Machines/GetRemovedOutput", "osmia.v1.Machines/GetBoot",
            "osmia.v1.Containers/GetContainer", "osmia.v1.Containers/ListContainers",
            "osmia.v1.Revisions/ListRevisions", "osmia.v1.Promotions/ListStagedUpdates",
            "osmia.v1.Stops/ListDrainVetoes", "osmia.v1.Tasks/ListTaskConditions",
            "osmia.v1.Transfers/ListTransfers",
            "osmia.v1.Containers/CountContainers", "osmia.v1.Containers/RefreshContainer",
            "osmia.v1.Dashboards/CreateLink", "osmia.v1.Overviews/WatchSummary", "osmia.v1.Overviews/WatchNodes",
            "osmia.v1.Overviews/WatchServices", "osmia.v1.Overviews/WatchTasks", "osmia.v1.Overviews/WatchEvents",
            "osmia.v1.Overviews/ListConfigSummaries",
            "osmia.v1.Overviews/ListChanges", "osmia.v1.Deployments/GetDeployment",
            "osmia.v1.Deployments/ListDeployments", "osmia.v1.Deployments/WatchDeployment",
            "osmia.v1.Plans/GetPlan", "osmia.v1.Convergence/WatchConvergence");

    private static final List<String> CHANGES = List.of(
            CONTROL + "CreateService", CONTROL + "UpdateNode", "osmia.v1.Audit/ListAuditRecords",
            "osmia.v1.PluginSettings/ChangePluginSettings",
            "osmia.v1.Plugins/InstallPlugin", "osmia.v1.NodePlugins/RollOut", "osmia.v1.NodePlugins/GetUpload",
            "osmia.v1.Plugins/GetUpload",
            "osmia.v1.TaskExecs/Exec", "osmia.v1.Managers/TransferLeadership", "osmia.v1.Rebalancing/Rebalance",
            "osmia.v1.Containers/CreateContainer", "osmia.v1.Containers/RenameContainer",
            "osmia.v1.Containers/RemoveContainer",
            "osmia.v1.Containers/ConnectNetwork", "osmia.v1.Containers/DisconnectNetwork",
            "osmia.v1.Jobs/RunJob", "osmia.v1.Registries/Login", "osmia.v1.Registries/ResolveImage",
            "osmia.v1.Images/SpreadImage",
            "osmia.v1.Engines/Send", "osmia.v1.Policies/ListPolicies", "osmia.v1.Policies/CheckPolicies",
            "osmia.v1.ClusterBackups/VerifyBackups", "osmia.v1.ClusterBackups/WriteBackups",
            "osmia.v1.Machines/PruneImages", "osmia.v1.Machines/Reboot", "osmia.v1.Deployments/SubmitDeployment",
            "osmia.v1.Deployments/CancelDeployment", "osmia.v1.Stacks/PlanStack", "osmia.v1.Stacks/DeployStack",
            "osmia.v1.Stacks/RollBackStack",
            "osmia.v1.LocalVolumes/RestartSlot", "osmia.v1.LocalVolumes/StopSlot", "osmia.v1.LocalVolumes/StartSlot",
            "osmia.v1.Stops/AllowUpdate", "osmia.v1.Stops/AllowDrain",
            "osmia.v1.Promotions/PromoteService", "osmia.v1.Trials/Run");

    /** Methods that clients may not call: calls among managers, calls of nodes, and calls that give out keys. */
    private static final List<String> OTHERS = List.of(
            "osmia.v1.Managers/Join", "osmia.v1.Managers/Leave", "osmia.v1.ManagerState/GetLogKeys",
            "osmia.v1.ManagerState/InstallLogKey", "osmia.v1.ManagerState/Backup", "osmia.v1.NodePlugins/Attend",
            "osmia.v1.NodePlugins/ReadPlugin", "osmia.v1.TaskExecs/Attend", "osmia.v1.TaskExecs/Answer",
            "osmia.v1.NodeNetworks/Follow", "osmia.v1.NodeNetworks/ReportPaths",
            "osmia.v1.ClientCertificates/IssueClientCertificate",
            "osmia.v1.Containers/Report", "osmia.v1.Machines/Report", "osmia.v1.Machines/CheckImages",
            "osmia.v1.Shells/Open", "docker.swarmkit.v1.CA/GetUnlockKey",
            "docker.swarmkit.v1.Dispatcher/Session",
            "docker.swarmkit.v1.Raft/ProcessRaftMessage", "docker.swarmkit.v1.RaftMembership/Join",
            "osmia.v1.Images/FetchImage",
            "osmia.v1.Engines/Attend", "osmia.v1.Engines/Answer", "nowhere.Unknown/Method");

    @TempDir
    static Path state;

    private static ListenerFixture node;

    @BeforeAll
    static void start() throws Exception {
        node = new ListenerFixture(state).start();
        node.services.addStore(new BlacklistingStore("revoked"));
    }

    @AfterAll
    static void stop() throws Exception {
        node.close();
    }

    private static Channel client(String name, String role) throws Exception {
        return node.withCertificate(name, role, ListenerFixture.CLUSTER);
    }

    /** An allowed call ends with another error, since no service is registered. */
    private static boolean isRefused(Channel channel, String method) {
        MethodDescriptor<byte[], byte[]> raw = MethodDescriptor.newBuilder(RawBytes.AS_THEY_ARE, RawBytes.AS_THEY_ARE)
                .setType(MethodDescriptor.MethodType.SERVER_STREAMING)
                .setFullMethodName(method)
                .build();
        try {
            ClientCalls.blockingServerStreamingCall(
                    channel, raw, CallOptions.DEFAULT.withDeadlineAfter(10, TimeUnit.SECONDS), new byte[0])
                    .forEachRemaining(answer -> {});
            return false;
        } catch (StatusRuntimeException e) {
            return e.getStatus().getCode() == Status.Code.PERMISSION_DENIED
                    || (e.getStatus().getCode() == Status.Code.UNIMPLEMENTED
                            && String.valueOf(e.getStatus().getDescription()).startsWith("Method not found"));
        }
    }

    private static List<String> refused(Channel channel, List<String> methods) {
        return methods.stream().filter(method -> isRefused(channel, method)).toList();
    }

    @Test
    void aViewerReadsWhatGivesNoFurtherAccess() throws Exception {
        Channel viewer = client("anna", Credentials.VIEWER_NAME);
        assertThat(refused(viewer, READS)).isEmpty();
        assertThat(refused(viewer, CHANGES)).isEqualTo(CHANGES);
        assertThat(refused(viewer, OTHERS)).isEqualTo(OTHERS);
    }

    @Test
    void anOperatorDoesWhatClientsDoAndNothingThatNodesDo() throws Exception {
        Channel operator = client("olaf", Credentials.OPERATOR_NAME);
        assertThat(refused(operator, READS)).isEmpty();
        assertThat(refused(operator, CHANGES)).isEmpty();
        assertThat(refused(operator, OTHERS)).isEqualTo(OTHERS);
    }

    /** Otherwise the leader refuses the calls that a follower forwards from its control socket. */
    @Test
    void everyKnownMethodDeclaresItsRoles() {
        assertThat(KnownService.ALL.stream().flatMap(service -> service.descriptor().get().getMethods().stream()))
                .allSatisfy(method -> assertThat(MethodRoles.of(method.getFullMethodName())).isPresent());
    }

    @Test
    void aRevokedCertificateAllowsNothing() throws Exception {
        assertThat(refused(client("revoked", Credentials.OPERATOR_NAME), READS)).isEqualTo(READS);
    }

    @Test
    void anotherClustersClientIsAStranger() throws Exception {
        assertThat(refused(node.withCertificate("olaf", Credentials.OPERATOR_NAME, "other"), READS)).isEqualTo(READS);
    }

    @Test
    void anOperatorSpeaksForNobodyElse() throws Exception {
        assertThat(refused(claiming(client("olaf", Credentials.OPERATOR_NAME), Credentials.MANAGER_NAME), READS))
                .isEqualTo(READS);
    }

    @Test
    void rightsAreTheSameWhenAManagerForwardsTheCall() throws Exception {
        Channel forwarded = claiming(node.manager(), Credentials.VIEWER_NAME);
        assertThat(refused(forwarded, READS)).isEmpty();
        assertThat(refused(forwarded, CHANGES)).isEqualTo(CHANGES);
    }

    private static Channel claiming(Channel channel, String role) {
        Metadata headers = new Metadata();
        Map.of("forwarded_cert", "true", "forwarded_cert_cn", "anna", "forwarded_cert_org", ListenerFixture.CLUSTER,
                "forwarded_cert_ou", role)
                .forEach((name, value) -> headers.put(
                        Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER), value));
        return ClientInterceptors.intercept(channel, MetadataUtils.newAttachHeadersInterceptor(headers));
    }
}
