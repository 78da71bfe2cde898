package io.osmia.itests.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.Prepared;
import io.osmia.wire.swarmkit.Task;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** What viewers and the deployers of another team see, and that the calls behind the buttons are refused for them. */
@LongTest
class DashboardRightsIT extends OneManager {

    private static final List<String> FOR_OPERATORS =
            List.of("Containers/RemoveContainer", "Teams/SetTeam", "Teams/RemoveTeam",
                    "Alerts/AddAlert", "Alerts/TestAlert", "Alerts/RemoveAlert", "ClusterBackups/WriteBackups",
                    "ClusterBackups/VerifyBackups", "Rebalancing/Rebalance",
                    "NodePlugins/RollOut");

    @BeforeAll
    void createTeams() {
        osmia("team create shop --tasks 5");
        osmia("team create blog");
        osmia("service create --name blog_web --label com.docker.stack.namespace=blog --constraint node.labels.disk==ssd osmia/host true");
        osmia("service create --name blog_worker --label com.docker.stack.namespace=blog osmia/host sleep 100000");
    }

    @Test
    void aViewerHasNoActions() throws IOException {
        browser.open(Links.of(node, dir, "vera", "viewer")).await("vera · viewer");
        Map.of("/teams", "Stack names", "/problems", "No alerts yet", "/backups", "Last backup", "/routes",
                "No routes yet")
                .forEach((route, text) -> assertThat(
                        browser.go(route).await(text)
                                .script("return document.querySelectorAll('main button:not(th *)').length").getAsInt())
                        .as(route).isZero());

        assertActionsAreRefused("PERMISSION_DENIED");
    }

    @Test
    void aDeployerSeesOnlyItsTeam() throws IOException {
        String history =
                "api.call('Statistics/ListUsage', {history: true, nodeIds: ['" + node.id().orElseThrow() + "']})";
        browser.await("1 task waits").await("the leader has a sample",
                () -> browser.api(history).contains("memoryBytes"));
        browser.open(Links.of(node, dir, "dora", "deployer", "--team", "shop")).await("dora · deployer of shop");

        Map.of("/teams", "0 of 5", "/problems", "Nothing needs attention", "/backups", "No task has", "/routes",
                "No routes yet").forEach(
                        (route, text) -> assertThat(
                                browser.go(route).await(text).text()).as(route)
                                .doesNotContain("blog", "Create a team", "Plugins", "Alerts", "Enable HTTPS"));
        assertThat(browser.api(history)).contains("\"history\":[]");
        assertActionsAreRefused("NOT_FOUND");
    }

    @Test
    void aPersonSignsInAtARealIssuer() throws IOException {
        Process provider = new ProcessBuilder("node", "--input-type=module", "-e",
                Files.readString(Path.of("src/test/resources/oidc-provider.mjs")))
                .directory(Prepared.npm().toFile())
                .redirectError(dir.resolve("provider.log").toFile()).start();
        try {
            String url =
                    provider.inputReader().lines().filter(line -> line.startsWith("http")).findFirst().orElseThrow();
            osmia("issuer set people " + url
                    + " --audience osmia --claim email=*@example.org --name-claim email --role deployer --team shop --device");

            browser.click("Sign out").await("Sign in with").picture("sign-in")
                    .click("Sign in with " + url.substring("http://".length()))
                    .await("Confirm the code")
                    .await("anna@example.org", "deployer of shop", "Nodes ready");

            assertThat(browser.api("api.post('/api/issuer/session', JSON.stringify({deviceCode: 'wrong'}))"))
                    .contains("refuses");
            assertThat(browser.errors()).singleElement().asString().contains("403");
            osmia("cluster certificate --revoke " + browser.api("api.connection().user.name").replace("\"", ""));
            browser.await("The session has ended");
        } finally {
            provider.destroy();
        }
    }

    private void assertActionsAreRefused(String refusal) {
        Task task = Awaitility.await().atMost(Node.SOON).until(node::running, tasks -> !tasks.isEmpty()).getFirst();
        assertThat(
                browser.api("api.call('TaskExecs/Exec', {start: {taskId: '" + task.getId() + "', command: ['true']}})"))
                .startsWith(refusal);
        // Scale, restart, change image, promote and roll back are all this call.
        String update = """
        {serviceId: '%s', serviceVersion: {index: 1}, spec: {annotations: {name: 'blog_worker'},
          task: {container: {image: 'localhost/web'}}, replicated: {}}}""".formatted(task.getServiceId());
        assertThat(browser.api("api.call('Control/UpdateService', " + update + ")")).startsWith(refusal);
        assertThat(browser.api("api.call('LocalVolumes/BackUpVolumes', {serviceId: '" + task.getServiceId() + "'})"))
                .startsWith(refusal);
        assertThat(FOR_OPERATORS).allSatisfy(
                method -> assertThat(browser.api("api.call('" + method + "', {})")).startsWith("PERMISSION_DENIED"));
        assertThat(browser.api("api.call('Alerts/AcknowledgeProblem', {name: 'blog_web'})"))
                .startsWith(refusal);
        assertThat(browser.api("api.runCommand('route enable', {'--no-proxy': ['true']})"))
                .containsPattern("operator|not allow");
    }
}
