package io.osmia.itests.dashboard;

import io.osmia.engines.PrivateRegistry;
import io.osmia.itests.LongTest;
import io.osmia.itests.updates.GitServer;
import io.osmia.model.RegistryAuth;
import io.osmia.wire.osmia.LoginRequest;
import io.osmia.wire.osmia.RegistriesGrpc;
import org.junit.jupiter.api.Test;

/** Commits and outdated images on the pages. */
@LongTest
class DashboardUpdatesIT extends OneManager {

    @Test
    void aStackShowsItsCommitItsDifferenceAndItsOutdatedImage() throws Exception {
        try (GitServer git = new GitServer(dir.resolve("git"));
                PrivateRegistry registry = PrivateRegistry.withPassword(dir.resolve("registry"))) {
            registry.images().push("app", new byte[0], "1");
            String auth =
                    new RegistryAuth(PrivateRegistry.USER, PrivateRegistry.PASSWORD, "").encode(registry.address());
            RegistriesGrpc.newBlockingStub(node.channel())
                    .login(LoginRequest.newBuilder().setRegistry(registry.address()).setRegistryAuth(auth).build());
            String commit = git.commit("shop", "compose.yaml",
                    "services: {web: {image: '" + registry.address() + "/app', deploy: {replicas: 0}}}");
            osmia("secret create token " + git.file("token"));
            osmia("git add shop " + git.source("shop"));
            osmia("service update shop_web --env BY=hand");
            registry.images().push("app", new byte[0], "2");
            osmia("image outdated");

            browser.go("/services").await("Outdated images", " days");
            browser.go("/stacks").await(commit);
            browser.go("/stacks/shop").await(commit, "shop_web: env", "Outdated images").click("History")
                    .await("by plugin:git@" + commit);
        }
    }
}
