package io.osmia.itests.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.LongTest;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The pages that say what has happened: audit, events and history; and the figures of a cluster without an active node. */
@LongTest
class DashboardRecordsIT extends OneManager {

    private static final String APP = """
            services:
              web:
                image: osmia/host
                command: [sh, -c, "%s"]
                deploy: {update_config: {monitor: 2s}, rollback_config: {monitor: 1s}}
            """;

    @Test
    void theAuditNamesTheAdministrator() throws IOException {
        osmia("config create by-command " + file("content", "x"));
        browser.go("/configs").click("Create config").type("Name", "by-page").type("Content", "x")
                .confirm("Create config");

        browser.click("Audit").type("Caller", "nobody\n").await("No record matches").type("Caller", "administrator\n")
                .await("by-command", "administrator via socket", "by-page", "administrator via dashboard")
                .picture("audit-administrator");

        assertThat(osmia("audit --name administrator")).contains("by-command", "by-page");
    }

    @Test
    void theEventsAreSearchedForTheStateOfATask() {
        osmia("service create --name broken --restart-condition none osmia/host false");
        browser.go("/events").await("broken.1").type("Find an event", "failed").awaitGone("created")
                .await("broken.1", "non-zero exit");
        osmia("service rm broken");
    }

    @Test
    void theHistoriesMarkTheRollbackOfADeployment() throws IOException {
        osmia("stack deploy app -c " + file("app.yml", APP.formatted("exec sleep 100000")));
        osmia("stack deploy --detach --atomic app -c " + file("app.yml", APP.formatted("exit 1")));

        for (String page : List.of("/stacks/app/history", "/services/app_web/history")) {
            browser.go("/none").await("No such page").go(page).await("Revision 3", "automatic rollback");
            assertThat(browser.picture(page.replace('/', '-')).text()).containsOnlyOnce("automatic rollback")
                    .containsSubsequence("Revision 3", "automatic rollback", "Revision 2");
        }
        osmia("stack rm app");
    }

    @Test
    void aClusterWithoutAnActiveNodeHasNoPercentages() throws IOException {
        osmia("node update m1 --availability drain");
        try {
            assertThat(browser.await("no node is available").picture("no-active-node").text())
                    .doesNotContain("of 0 cores");
        } finally {
            osmia("node update m1 --availability active");
        }
    }
}
