package io.osmia.wire;

import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Descriptors.MethodDescriptor;
import io.osmia.wire.osmia.AccessProto;
import io.osmia.wire.osmia.AttachmentsProto;
import io.osmia.wire.osmia.AuditProto;
import io.osmia.wire.osmia.AutoscalingProto;
import io.osmia.wire.osmia.BackupsProto;
import io.osmia.wire.osmia.ClientAccess;
import io.osmia.wire.osmia.CommandsProto;
import io.osmia.wire.osmia.ContainersProto;
import io.osmia.wire.osmia.ConvergenceProto;
import io.osmia.wire.osmia.DashboardProto;
import io.osmia.wire.osmia.DeploymentsProto;
import io.osmia.wire.osmia.EnginesProto;
import io.osmia.wire.osmia.ExecProto;
import io.osmia.wire.osmia.JobsProto;
import io.osmia.wire.osmia.LocalVolumesProto;
import io.osmia.wire.osmia.LoginProto;
import io.osmia.wire.osmia.MachinesProto;
import io.osmia.wire.osmia.OptionsProto;
import io.osmia.wire.osmia.OsmiaProto;
import io.osmia.wire.osmia.OverviewProto;
import io.osmia.wire.osmia.PlacementProto;
import io.osmia.wire.osmia.PlanProto;
import io.osmia.wire.osmia.PluginSettingsProto;
import io.osmia.wire.osmia.PoliciesProto;
import io.osmia.wire.osmia.ProblemsProto;
import io.osmia.wire.osmia.PromotionsProto;
import io.osmia.wire.osmia.RebalanceProto;
import io.osmia.wire.osmia.RegistryProto;
import io.osmia.wire.osmia.RevisionsProto;
import io.osmia.wire.osmia.ShellProto;
import io.osmia.wire.osmia.StacksProto;
import io.osmia.wire.osmia.StatisticsProto;
import io.osmia.wire.osmia.StopsProto;
import io.osmia.wire.osmia.TasksProto;
import io.osmia.wire.osmia.TeamAccess;
import io.osmia.wire.osmia.TeamsProto;
import io.osmia.wire.osmia.TransfersProto;
import io.osmia.wire.osmia.TrialProto;
import io.osmia.wire.plugin.PluginProto;
import io.osmia.wire.plugin.TLSAuthorization;
import io.osmia.wire.swarmkit.CaProto;
import io.osmia.wire.swarmkit.ControlProto;
import io.osmia.wire.swarmkit.DispatcherProto;
import io.osmia.wire.swarmkit.HealthProto;
import io.osmia.wire.swarmkit.LogbrokerProto;
import io.osmia.wire.swarmkit.RaftProto;
import io.osmia.wire.swarmkit.ResourceProto;
import io.osmia.wire.swarmkit.WatchProto;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The roles that may call a method, read from its options in the {@code .proto} files. These options are the only table of rights.
 *
 * @param roles roles of nodes, such as {@code swarm-manager}; any one of them is enough
 * @param insecure whether callers without a certificate may call the method
 * @param lowestClient the lowest role of a person or program that may call the method
 * @param forTeams whether callers who are limited to teams may call the method
 * @param forProxies whether the viewer's socket of a task may call the method
 */
public record MethodRoles(List<String> roles, boolean insecure, ClientAccess.Role lowestClient, boolean forTeams,
        boolean forProxies) {

    private static final List<FileDescriptor> FILES = List.of(
            CaProto.getDescriptor(),
            ControlProto.getDescriptor(),
            DispatcherProto.getDescriptor(),
            HealthProto.getDescriptor(),
            LogbrokerProto.getDescriptor(),
            RaftProto.getDescriptor(),
            ResourceProto.getDescriptor(),
            WatchProto.getDescriptor(),
            OsmiaProto.getDescriptor(),
            PlacementProto.getDescriptor(),
            ConvergenceProto.getDescriptor(),
            TasksProto.getDescriptor(),
            ContainersProto.getDescriptor(),
            JobsProto.getDescriptor(),
            RebalanceProto.getDescriptor(),
            PlanProto.getDescriptor(),
            RevisionsProto.getDescriptor(),
            DeploymentsProto.getDescriptor(),
            StacksProto.getDescriptor(),
            ProblemsProto.getDescriptor(),
            PromotionsProto.getDescriptor(),
            StopsProto.getDescriptor(),
            AccessProto.getDescriptor(),
            TeamsProto.getDescriptor(),
            RegistryProto.getDescriptor(),
            TrialProto.getDescriptor(),
            TransfersProto.getDescriptor(),
            AuditProto.getDescriptor(),
            AttachmentsProto.getDescriptor(),
            DashboardProto.getDescriptor(),
            OverviewProto.getDescriptor(),
            ShellProto.getDescriptor(),
            StatisticsProto.getDescriptor(),
            MachinesProto.getDescriptor(),
            BackupsProto.getDescriptor(),
            AutoscalingProto.getDescriptor(),
            LoginProto.getDescriptor(),
            PluginSettingsProto.getDescriptor(),
            CommandsProto.getDescriptor(),
            PoliciesProto.getDescriptor(),
            EnginesProto.getDescriptor(),
            LocalVolumesProto.getDescriptor(),
            ExecProto.getDescriptor());

    private static final Map<String, MethodRoles> TABLE = table();

    public MethodRoles {
        roles = List.copyOf(roles);
    }

    /**
     * The roles of a method; empty when it declares none, so that only the control socket serves it.
     *
     * @param fullMethodName such as {@code docker.swarmkit.v1.Control/GetNode}
     */
    public static Optional<MethodRoles> of(String fullMethodName) {
        return Optional.ofNullable(TABLE.get(fullMethodName));
    }

    /** The full names of all methods that declare roles. */
    public static Set<String> methods() {
        return TABLE.keySet();
    }

    /** The methods that an operator may call. */
    public static List<MethodDescriptor> clientMethods() {
        return descriptors().filter(method -> declaredBy(method).lowestClient() != ClientAccess.Role.NONE).toList();
    }

    public static Stream<MethodDescriptor> descriptors() {
        return FILES.stream()
                .flatMap(file -> file.getServices().stream())
                .flatMap(service -> service.getMethods().stream());
    }

    static String fullName(MethodDescriptor method) {
        return method.getService().getFullName() + "/" + method.getName();
    }

    /** @param role the role in the caller's certificate; empty for a caller without a certificate */
    public boolean allows(String role) {
        return insecure || roles.contains(role)
                || ((forTeams || !ClientRole.isLimited(role))
                        && ClientRole.ofCertificate(role).filter(this::allows).isPresent());
    }

    public boolean allows(ClientRole client) {
        return insecure || switch (client) {
            case VIEWER -> lowestClient == ClientAccess.Role.VIEWER;
            case DEPLOYER -> lowestClient != ClientAccess.Role.NONE && forTeams;
            case OPERATOR -> lowestClient != ClientAccess.Role.NONE;
        };
    }

    private static Map<String, MethodRoles> table() {
        return descriptors().filter(method -> method.getOptions().hasExtension(PluginProto.tlsAuthorization))
                .collect(Collectors.toUnmodifiableMap(MethodRoles::fullName, MethodRoles::declaredBy));
    }

    private static MethodRoles declaredBy(MethodDescriptor method) {
        TLSAuthorization nodes = method.getOptions().getExtension(PluginProto.tlsAuthorization);
        TeamAccess.Kind teams = method.getOptions().getExtension(OptionsProto.teamAccess);
        return new MethodRoles(
                nodes.getRolesList(), nodes.getInsecure(), method.getOptions().getExtension(OptionsProto.clientRole),
                teams == TeamAccess.Kind.COMMON || teams == TeamAccess.Kind.OWN,
                method.getOptions().getExtension(OptionsProto.forProxies));
    }
}
