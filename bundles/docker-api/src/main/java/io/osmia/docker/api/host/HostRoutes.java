package io.osmia.docker.api.host;

import io.osmia.docker.api.Routes;

/** All routes of the cluster as one host. */
public final class HostRoutes {

    private HostRoutes() {}

    public static void addTo(Routes routes) {
        ContainerList.addTo(routes);
        ContainerRoutes.addTo(routes);
        LifecycleRoutes.addTo(routes);
        ExecRoutes.addTo(routes);
    }
}
