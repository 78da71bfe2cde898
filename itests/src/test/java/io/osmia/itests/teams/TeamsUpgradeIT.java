package io.osmia.itests.teams;

import static io.osmia.itests.teams.TwoTeams.succeed;
import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.OldReleaseTest;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.NodeLogs;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.Release;
import io.osmia.itests.secrets.SecretNodes;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Teams beside a manager of a released build. */
@OldReleaseTest
@ExtendWith(NodeLogs.class)
class TeamsUpgradeIT {

    @ParameterizedTest
    @ValueSource(strings = {"level-1", "level-3"})
    void anOlderManagerPreventsTeamsAndRefusesTheirCertificates(Release release,
            @TempDir(factory = OnDisk.class) Path dir)
            throws Exception {
        try (Cluster cluster = Cluster.inJvm(dir)) {
            Node current = cluster.found("current");
            cluster.awaitAllReady();
            succeed(current.cli("team", "create", "shop"));
            for (String role : List.of("viewer", "deployer")) {
                succeed(current.cli("cluster", "certificate", role, dir.resolve(role).toString(), "--role", role,
                        "--team", "shop"));
            }
            succeed(current.cli("team", "rm", "shop")); // otherwise the older manager could not join
            SecretNodes.configure(dir.resolve("older"), "plain", dir.resolve("none"), dir.resolve("none"));
            Node older = cluster.newcomer("older", cluster.tokens().getManager()).inJvm(false)
                    .of(release.launcher());
            older.launch();
            cluster.awaitManager(older);
            cluster.awaitAllReady();

            assertThat(current.cli("team", "create", "shop").err()).contains("a team needs feature level 4", "older");
            cluster.leadBy(older);
            for (String role : List.of("viewer", "deployer")) {
                assertThat(older.cli("--host", cluster.apiAddress(older), "--certificates",
                        dir.resolve(role).toString(), "service", "ls").err()).contains("does not allow that");
                assertThat(older.cli("cluster", "certificate", "late", dir.resolve("late").toString(), "--role", role,
                        "--team", "shop").err()).contains("viewer or operator");
            }
            assertThat(current.cli("--host", cluster.apiAddress(current), "--certificates",
                    dir.resolve("deployer").toString(), "network", "create", "shop_net").err())
                    .contains("unauthorized forwarded role");
        }
    }
}
