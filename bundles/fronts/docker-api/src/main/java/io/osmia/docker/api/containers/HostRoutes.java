package io.osmia.docker.api.containers;

import io.osmia.docker.api.routing.Routes;

/** All routes of the cluster as one host. */
public final class HostRoutes {

    private HostRoutes() {}

    public static void addTo(Routes routes) {
        ContainerList.addTo(routes);
        ContainerRoutes.addTo(routes);
        LifecycleRoutes.addTo(routes);
        ExecRoutes.addTo(routes);
        ImageRoutes.addTo(routes);
        ImageTransfers.addTo(routes);
        BuildKitRoutes.addTo(routes);
        routes.add("GET /system/df", DiskUsage::answer);
        routes.add("POST /volumes/prune", request -> new LocalVolumes(request).prune(request));
    }
}
