package io.osmia.listener.services;

import io.grpc.MethodDescriptor;
import io.grpc.ServiceDescriptor;
import io.grpc.Status;
import io.osmia.wire.osmia.AlertsGrpc;
import io.osmia.wire.osmia.AutoscalingGrpc;
import io.osmia.wire.osmia.BackupFilesGrpc;
import io.osmia.wire.osmia.ClientCertificatesGrpc;
import io.osmia.wire.osmia.ClusterBackupsGrpc;
import io.osmia.wire.osmia.CommandsGrpc;
import io.osmia.wire.osmia.ContainerNetworksGrpc;
import io.osmia.wire.osmia.ContainersGrpc;
import io.osmia.wire.osmia.ConvergenceGrpc;
import io.osmia.wire.osmia.DashboardsGrpc;
import io.osmia.wire.osmia.DeploymentsGrpc;
import io.osmia.wire.osmia.EnginesGrpc;
import io.osmia.wire.osmia.ImagesGrpc;
import io.osmia.wire.osmia.JobsGrpc;
import io.osmia.wire.osmia.LocalVolumesGrpc;
import io.osmia.wire.osmia.LoginsGrpc;
import io.osmia.wire.osmia.MachinesGrpc;
import io.osmia.wire.osmia.ManagerStateGrpc;
import io.osmia.wire.osmia.ManagersGrpc;
import io.osmia.wire.osmia.NodeNetworksGrpc;
import io.osmia.wire.osmia.NodePluginsGrpc;
import io.osmia.wire.osmia.NodesGrpc;
import io.osmia.wire.osmia.OverviewsGrpc;
import io.osmia.wire.osmia.PlacementsGrpc;
import io.osmia.wire.osmia.PlansGrpc;
import io.osmia.wire.osmia.PluginSettingsGrpc;
import io.osmia.wire.osmia.PluginsGrpc;
import io.osmia.wire.osmia.PoliciesGrpc;
import io.osmia.wire.osmia.ProblemsGrpc;
import io.osmia.wire.osmia.PromotionsGrpc;
import io.osmia.wire.osmia.RebalancingGrpc;
import io.osmia.wire.osmia.RegistriesGrpc;
import io.osmia.wire.osmia.RevisionsGrpc;
import io.osmia.wire.osmia.StacksGrpc;
import io.osmia.wire.osmia.StatisticsGrpc;
import io.osmia.wire.osmia.StopsGrpc;
import io.osmia.wire.osmia.TaskExecsGrpc;
import io.osmia.wire.osmia.TaskLogsGrpc;
import io.osmia.wire.osmia.TasksGrpc;
import io.osmia.wire.osmia.TeamsGrpc;
import io.osmia.wire.osmia.TransfersGrpc;
import io.osmia.wire.osmia.TrialsGrpc;
import io.osmia.wire.osmia.VolumeOrdersGrpc;
import io.osmia.wire.osmia.VolumesGrpc;
import io.osmia.wire.swarmkit.CAGrpc;
import io.osmia.wire.swarmkit.ControlGrpc;
import io.osmia.wire.swarmkit.DispatcherGrpc;
import io.osmia.wire.swarmkit.LogBrokerGrpc;
import io.osmia.wire.swarmkit.LogsGrpc;
import io.osmia.wire.swarmkit.NodeCAGrpc;
import io.osmia.wire.swarmkit.RaftGrpc;
import io.osmia.wire.swarmkit.RaftMembershipGrpc;
import io.osmia.wire.swarmkit.ResourceAllocatorGrpc;
import io.osmia.wire.swarmkit.WatchGrpc;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * A service of the protocol, and the error for calls while it has no implementation here. Clients have to see the
 * difference between "not now", "not yet" and "no such thing".
 *
 * @param name full name
 * @param descriptor loads the generated classes, so it is only evaluated when a call arrives
 * @param absent error for a method without an implementation
 * @param route which manager answers a method
 */
public record KnownService(
        String name,
        Supplier<ServiceDescriptor> descriptor,
        Function<MethodDescriptor<?, ?>, Status> absent,
        Function<MethodDescriptor<?, ?>, Route> route) {

    public static final List<KnownService> ALL = List.of(
            new KnownService(
                    ControlGrpc.SERVICE_NAME, ControlGrpc::getServiceDescriptor, KnownService::unavailable,
                    Route::ofControl),
            led(DispatcherGrpc.SERVICE_NAME, DispatcherGrpc::getServiceDescriptor, aborted("dispatcher is stopped")),
            led(CAGrpc.SERVICE_NAME, CAGrpc::getServiceDescriptor, aborted("CA signer is stopped")),
            led(NodeCAGrpc.SERVICE_NAME, NodeCAGrpc::getServiceDescriptor, aborted("CA signer is stopped")),
            led(LogsGrpc.SERVICE_NAME, LogsGrpc::getServiceDescriptor, aborted("broker is not running")),
            led(LogBrokerGrpc.SERVICE_NAME, LogBrokerGrpc::getServiceDescriptor, aborted("broker is not running")),
            led(
                    ResourceAllocatorGrpc.SERVICE_NAME, ResourceAllocatorGrpc::getServiceDescriptor,
                    KnownService::unavailable),
            led(
                    ContainerNetworksGrpc.SERVICE_NAME, ContainerNetworksGrpc::getServiceDescriptor,
                    KnownService::unavailable),
            led(ManagersGrpc.SERVICE_NAME, ManagersGrpc::getServiceDescriptor, KnownService::unavailable),
            led(NodesGrpc.SERVICE_NAME, NodesGrpc::getServiceDescriptor, KnownService::unavailable),
            led(PlansGrpc.SERVICE_NAME, PlansGrpc::getServiceDescriptor, KnownService::unavailable),
            led(RebalancingGrpc.SERVICE_NAME, RebalancingGrpc::getServiceDescriptor, KnownService::unavailable),
            led(ContainersGrpc.SERVICE_NAME, ContainersGrpc::getServiceDescriptor, KnownService::unavailable),
            led(TeamsGrpc.SERVICE_NAME, TeamsGrpc::getServiceDescriptor, KnownService::unavailable),
            led(MachinesGrpc.SERVICE_NAME, MachinesGrpc::getServiceDescriptor, KnownService::unavailable),
            led(JobsGrpc.SERVICE_NAME, JobsGrpc::getServiceDescriptor, KnownService::unavailable),
            led(StatisticsGrpc.SERVICE_NAME, StatisticsGrpc::getServiceDescriptor, KnownService::unavailable),
            led(AutoscalingGrpc.SERVICE_NAME, AutoscalingGrpc::getServiceDescriptor, KnownService::unavailable),
            led(PromotionsGrpc.SERVICE_NAME, PromotionsGrpc::getServiceDescriptor, KnownService::unavailable),
            led(StopsGrpc.SERVICE_NAME, StopsGrpc::getServiceDescriptor, KnownService::unavailable),
            led(DeploymentsGrpc.SERVICE_NAME, DeploymentsGrpc::getServiceDescriptor, KnownService::unavailable),
            led(RevisionsGrpc.SERVICE_NAME, RevisionsGrpc::getServiceDescriptor, KnownService::unavailable),
            led(VolumesGrpc.SERVICE_NAME, VolumesGrpc::getServiceDescriptor, KnownService::unavailable),
            led(RegistriesGrpc.SERVICE_NAME, RegistriesGrpc::getServiceDescriptor, KnownService::unavailable),
            led(PoliciesGrpc.SERVICE_NAME, PoliciesGrpc::getServiceDescriptor, KnownService::unavailable),
            led(TrialsGrpc.SERVICE_NAME, TrialsGrpc::getServiceDescriptor, KnownService::unavailable),
            led(NodeNetworksGrpc.SERVICE_NAME, NodeNetworksGrpc::getServiceDescriptor, KnownService::unavailable),
            led(NodePluginsGrpc.SERVICE_NAME, NodePluginsGrpc::getServiceDescriptor, KnownService::unavailable),
            led(TaskExecsGrpc.SERVICE_NAME, TaskExecsGrpc::getServiceDescriptor, KnownService::unavailable),
            led(EnginesGrpc.SERVICE_NAME, EnginesGrpc::getServiceDescriptor, KnownService::unavailable),
            led(ImagesGrpc.SERVICE_NAME, ImagesGrpc::getServiceDescriptor, KnownService::unavailable),
            led(TransfersGrpc.SERVICE_NAME, TransfersGrpc::getServiceDescriptor, KnownService::unavailable),
            led(BackupFilesGrpc.SERVICE_NAME, BackupFilesGrpc::getServiceDescriptor, KnownService::unavailable),
            led(LocalVolumesGrpc.SERVICE_NAME, LocalVolumesGrpc::getServiceDescriptor, KnownService::unavailable),
            led(VolumeOrdersGrpc.SERVICE_NAME, VolumeOrdersGrpc::getServiceDescriptor, KnownService::unavailable),
            here(ManagerStateGrpc.SERVICE_NAME, ManagerStateGrpc::getServiceDescriptor, KnownService::unavailable),
            new KnownService(
                    PlacementsGrpc.SERVICE_NAME, PlacementsGrpc::getServiceDescriptor, KnownService::unavailable,
                    method -> Route.READ),
            new KnownService(
                    TasksGrpc.SERVICE_NAME, TasksGrpc::getServiceDescriptor, KnownService::unavailable,
                    method -> Route.READ),
            new KnownService(
                    ConvergenceGrpc.SERVICE_NAME, ConvergenceGrpc::getServiceDescriptor, KnownService::unavailable,
                    method -> Route.READ),
            led(
                    ClientCertificatesGrpc.SERVICE_NAME, ClientCertificatesGrpc::getServiceDescriptor,
                    KnownService::unavailable),
            led(PluginSettingsGrpc.SERVICE_NAME, PluginSettingsGrpc::getServiceDescriptor, KnownService::unavailable),
            here(StacksGrpc.SERVICE_NAME, StacksGrpc::getServiceDescriptor, KnownService::unavailable),
            here(CommandsGrpc.SERVICE_NAME, CommandsGrpc::getServiceDescriptor, KnownService::unavailable),
            led(LoginsGrpc.SERVICE_NAME, LoginsGrpc::getServiceDescriptor, KnownService::unavailable),
            here(ClusterBackupsGrpc.SERVICE_NAME, ClusterBackupsGrpc::getServiceDescriptor, KnownService::unavailable),
            here(DashboardsGrpc.SERVICE_NAME, DashboardsGrpc::getServiceDescriptor, KnownService::unavailable),
            led(AlertsGrpc.SERVICE_NAME, AlertsGrpc::getServiceDescriptor, KnownService::unavailable),
            here(ProblemsGrpc.SERVICE_NAME, ProblemsGrpc::getServiceDescriptor, KnownService::unavailable),
            here(OverviewsGrpc.SERVICE_NAME, OverviewsGrpc::getServiceDescriptor, KnownService::unavailable),
            here(PluginsGrpc.SERVICE_NAME, PluginsGrpc::getServiceDescriptor, KnownService::unavailable),
            here(TaskLogsGrpc.SERVICE_NAME, TaskLogsGrpc::getServiceDescriptor, KnownService::unavailable),
            here(WatchGrpc.SERVICE_NAME, WatchGrpc::getServiceDescriptor, KnownService::unavailable),
            here(RaftGrpc.SERVICE_NAME, RaftGrpc::getServiceDescriptor, KnownService::unsupported),
            led(
                    RaftMembershipGrpc.SERVICE_NAME, RaftMembershipGrpc::getServiceDescriptor,
                    KnownService::unsupported));

    /** A service that only the leader provides. */
    private static KnownService led(
            String name, Supplier<ServiceDescriptor> descriptor, Function<MethodDescriptor<?, ?>, Status> absent) {
        return new KnownService(name, descriptor, absent, method -> Route.LEADER);
    }

    /** A service that each manager provides itself. */
    private static KnownService here(
            String name, Supplier<ServiceDescriptor> descriptor, Function<MethodDescriptor<?, ?>, Status> absent) {
        return new KnownService(name, descriptor, absent, method -> Route.HERE);
    }

    public static Optional<KnownService> named(String name) {
        return ALL.stream().filter(known -> known.name.equals(name)).findFirst();
    }

    private static Function<MethodDescriptor<?, ?>, Status> aborted(String text) {
        return method -> Status.ABORTED.withDescription(text);
    }

    private static Status unavailable(MethodDescriptor<?, ?> method) {
        return Status.UNAVAILABLE.withDescription(shortName(method)
                + " is not served by this node at the moment: it is starting, or knows no leader; try again");
    }

    private static Status unsupported(MethodDescriptor<?, ?> method) {
        return Status.UNIMPLEMENTED.withDescription(shortName(method) + " is not supported yet");
    }

    /** {@code Control.ListNodes} for {@code docker.swarmkit.v1.Control/ListNodes}. */
    public static String shortName(MethodDescriptor<?, ?> method) {
        String service = String.valueOf(method.getServiceName());
        return service.substring(service.lastIndexOf('.') + 1) + "." + method.getBareMethodName();
    }
}
