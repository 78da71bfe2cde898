package io.osmia.docker.api;

import io.osmia.docker.api.routing.Routes;

/** Routes of a single engine. The cluster has no such objects, but user interfaces fail unless their lists can be read. */
final class EngineRoutes {

    private static final Routes.Handler NO_ENGINE =
            Routes.refusal(501, "an Osmia cluster does not support this request; use the"
                    + " engine of a node (unset DOCKER_HOST)");

    private EngineRoutes() {}

    static void addTo(Routes routes) {
        routes.add("GET /(containers/json|images/json|plugins)", request -> request.response().json("[]"))
                .add("GET /system/df", request -> request.response()
                        .json("{\"LayersSize\":0,\"Images\":[],\"Containers\":[],\"Volumes\":[],\"BuildCache\":[]}"))
                .add("POST /auth", Routes.refusal(501, "log in with the engine of your machine (unset DOCKER_HOST) and"
                        + " use --with-registry-auth, or store the credentials in the cluster: 'osmia registry login'"))
                .add("POST /(containers|images|plugins|volumes)/.+", NO_ENGINE)
                .add("POST /(build(/.+)?|commit)", NO_ENGINE);
    }
}
