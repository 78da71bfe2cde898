package io.osmia.listener;

import io.grpc.MethodDescriptor;
import io.grpc.health.v1.HealthGrpc;
import io.grpc.reflection.v1.ServerReflectionGrpc;
import io.osmia.roles.Credentials;
import io.osmia.transport.Caller;
import io.osmia.wire.osmia.AuditGrpc;
import io.osmia.wire.osmia.ManagerStateGrpc;
import io.osmia.wire.osmia.ManagersGrpc;
import io.osmia.wire.osmia.NodePluginsGrpc;
import io.osmia.wire.osmia.NodesGrpc;
import io.osmia.wire.osmia.PlacementsGrpc;
import io.osmia.wire.osmia.PluginsGrpc;
import io.osmia.wire.osmia.RegistriesGrpc;
import io.osmia.wire.osmia.TaskExecsGrpc;
import io.osmia.wire.osmia.TaskLogsGrpc;
import io.osmia.wire.osmia.VolumesGrpc;
import io.osmia.wire.swarmkit.ControlGrpc;
import io.osmia.wire.swarmkit.LogsGrpc;
import io.osmia.wire.swarmkit.WatchGrpc;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What certificates of people and programs allow. Both lists name what is allowed, so that a new method is refused until somebody has
 * thought about it.
 */
final class ClientRights {

    /** Services whose methods are all for operators. None of them gives out keys. */
    private static final Set<String> OPERATOR_SERVICES = Set.of(
            ControlGrpc.SERVICE_NAME,
            WatchGrpc.SERVICE_NAME,
            NodesGrpc.SERVICE_NAME,
            PlacementsGrpc.SERVICE_NAME,
            RegistriesGrpc.SERVICE_NAME,
            VolumesGrpc.SERVICE_NAME,
            TaskLogsGrpc.SERVICE_NAME,
            LogsGrpc.SERVICE_NAME,
            PluginsGrpc.SERVICE_NAME,
            AuditGrpc.SERVICE_NAME,
            HealthGrpc.SERVICE_NAME,
            ServerReflectionGrpc.SERVICE_NAME,
            io.grpc.reflection.v1alpha.ServerReflectionGrpc.SERVICE_NAME);

    /** Of services that nodes use as well. */
    private static final Set<String> OPERATOR_METHODS = Set.of(
            NodePluginsGrpc.SERVICE_NAME + "/Order",
            NodePluginsGrpc.SERVICE_NAME + "/RollOut",
            TaskExecsGrpc.SERVICE_NAME + "/Exec",
            ManagersGrpc.SERVICE_NAME + "/TransferLeadership",
            ManagerStateGrpc.SERVICE_NAME + "/GetManagerStatus");

    private static final Set<String> VIEWER_SERVICES = Set.of(
            WatchGrpc.SERVICE_NAME,
            NodesGrpc.SERVICE_NAME,
            PlacementsGrpc.SERVICE_NAME,
            VolumesGrpc.SERVICE_NAME,
            TaskLogsGrpc.SERVICE_NAME,
            LogsGrpc.SERVICE_NAME,
            HealthGrpc.SERVICE_NAME,
            ServerReflectionGrpc.SERVICE_NAME,
            io.grpc.reflection.v1alpha.ServerReflectionGrpc.SERVICE_NAME);

    /** The leader takes only such orders from a viewer as list plugins. */
    private static final Set<String> VIEWER_METHODS = Set.of(
            NodePluginsGrpc.SERVICE_NAME + "/Order",
            PluginsGrpc.SERVICE_NAME + "/ListPlugins", ManagerStateGrpc.SERVICE_NAME + "/GetManagerStatus");

    private ClientRights() {}

    /** Whether the caller is a person or a program, and not a node. */
    static boolean isClient(Caller caller) {
        return caller.role().equals(Credentials.OPERATOR_NAME) || caller.role().equals(Credentials.VIEWER_NAME);
    }

    /** The roles that may call a method: those that it declares, and this role if it is a client's and may do so. */
    static List<String> with(List<String> declared, String role, MethodDescriptor<?, ?> method) {
        return may(role, method) ? Stream.concat(declared.stream(), Stream.of(role)).toList() : declared;
    }

    private static boolean may(String role, MethodDescriptor<?, ?> method) {
        return switch (role) {
            case Credentials.OPERATOR_NAME -> OPERATOR_SERVICES.contains(String.valueOf(method.getServiceName()))
                    || OPERATOR_METHODS.contains(method.getFullMethodName());
            case Credentials.VIEWER_NAME -> mayView(method);
            default -> false;
        };
    }

    private static boolean mayView(MethodDescriptor<?, ?> method) {
        String name = method.getFullMethodName();
        String service = String.valueOf(method.getServiceName());
        boolean reads = service.equals(ControlGrpc.SERVICE_NAME)
                && Route.isRead(String.valueOf(method.getBareMethodName()));
        return reads || VIEWER_SERVICES.contains(service) || VIEWER_METHODS.contains(name);
    }
}
