package io.osmia.itests.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Closing;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.SharedCluster;
import io.osmia.itests.harness.Wanted;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** What a new user does in Chromium after {@code osmia quickstart}: without root, an engine or another command. */
@LongTest
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(SharedCluster.class)
class DashboardQuickstartIT {

    private final List<AutoCloseable> open = new ArrayList<>();
    private Path home;
    private Browser browser;

    @BeforeAll
    void start(@TempDir Path folder, @TempDir Path profile) throws Exception {
        home = folder;
        browser = new Browser(profile).look(1280, 800, false);
        open.add(browser);
        // Another user may have no access to the checkout.
        run(List.of("cp", "-rL", Distribution.HOME.toString(), home + "/osmia"));
        run(List.of("cp", "-r", "../cnf/test-nodes", home + "/conf"));
        write("conf/io.osmia.executor.docker.cfg", "host = unix://" + home + "/docker.sock");
        write("conf/io.osmia.executor.podman.cfg", "socket = " + home + "/podman.sock");
        if (Wanted.isRoot()) {
            run(List.of("chown", "-R", "nobody", home.toString()));
        }
        open.add(() -> quickstart("--stop"));
        browser.open(quickstart().stream().filter(line -> line.startsWith("http")).findFirst().orElseThrow())
                .await("administrator", "hello", "nothing needs attention").picture("quickstart");
    }

    @BeforeEach
    void dropDraftAndDialog() {
        browser.open(browser.script("return location.origin").getAsString()).await("Nodes ready");
    }

    @AfterEach
    void noScriptHasFailed() {
        assertThat(browser.errors()).isEmpty();
    }

    @AfterAll
    void stop() {
        Closing.drain(open);
    }

    @Test
    void aNewUserDeploysAStackWithASecretBreaksItRollsItBackAndRemovesIt() throws IOException {
        String file = """
        services:
          web:
            image: osmia/host
            command: sh -c 'echo "$GREETING $$PASSWORD"; exec sleep 100000'
            environment:
              PASSWORD: {secret: password}
            deploy:
              replicas: 2
              update_config: {monitor: 2s}
        secrets:
          password: {file: ./secrets/password.txt}
        """;
        browser.click("Deploy a stack").type("Name", "shop").type("Variables", "GREETING=hello")
                .type("Compose file", file.replace("replicas", "replcas")).click("Show the plan")
                .await("Line 8", "replcas").picture("deploy-error");
        browser.type("Load a Compose file", write("shop.yml", "\uFEFF" + file.replace("\n", "\r\n")))
                .await("the file is loaded", () -> browser.stackFile().equals(file)).click("Show the plan")
                .await("Line 11", "it was not uploaded");
        browser.type("Further files", write("password.txt", "sesame")).click("Show the plan")
                .await("create secret shop_password", "2 tasks created").picture("deploy-plan");
        assertThat(browser.script("return document.body.textContent").getAsString()).doesNotContain("sesame",
                "rejected");
        assertThat(browser.api("api.call('Control/ListSecrets', {})")).contains("secrets")
                .doesNotContain("shop_password");
        browser.confirm("Deploy").await("2 of 2 tasks running").click("Logs").await("hello sesame");

        browser.click("File").click("Show the plan").await("Nothing would change").click("Cancel")
                .picture("stack-file");
        browser.click("Do not roll back if a service fails").planEdit("exec sleep 100000", "exit 7")
                .await("update service shop_web").confirm("Deploy")
                .await("The update is paused", "non-zero exit (7)").picture("stack-broken");
        browser.await("Why it fails", "exit code 7", "revision 2");

        browser.go("/stacks/shop").await("File").click("Roll back").await("exec sleep 100000").confirm("Roll back")
                .await("2 of 2 tasks running");
        browser.click("History").await("Revision 3", "failed", "shop_web created").picture("stack-history");
        browser.click("Stacks").await("Routes and ports", "2 of 2").picture("stacks");

        browser.click("shop").click("Remove").await("remove service shop_web", "remove secret shop_password")
                .picture("stack-remove")
                .confirm("Remove").await("Deploy a stack");
        assertThat(
                browser.api("[await api.call('Control/ListServices', {}), await api.call('Control/ListSecrets', {})]"))
                .contains("hello").doesNotContain("shop_");
    }

    @Test
    void theListOfPluginsSaysWhatEachDoes() throws IOException {
        browser.go("/plugins").await("Runs tasks as plain processes").picture("plugin-purposes");
    }

    @Test
    void anExecutorWithoutAnEngineIsUnavailable() throws IOException {
        assertThat(browser.go("/plugins/docker").await("unavailable", "docker.sock").picture("plugin-no-engine").text())
                .doesNotContain("active");
        browser.go("/plugins/process").await("active");
    }

    @Test
    void theExampleRuns() throws IOException {
        browser.go("/deploy").picture("deploy").click("Insert an example")
                .click("Show the plan")
                .confirm("Deploy").await("2 of 2 tasks running");
    }

    @Test
    void thePlanSaysWhatThisNodeCannotRun() throws IOException {
        browser.go("/deploy").type("Name", "usual").type("Variables", "PASSWORD=x").type("Compose file", """
        services:
          web:
            image: osmia/host
            command: cat /run/secrets/password
            secrets: [password]
        secrets:
          password: {environment: PASSWORD}
        """).click("Show the plan")
                .await("could not be started", "get no secrets or configs as files", "{secret: NAME}")
                .picture("deploy-secret-file");
        assertThat(browser.text()).doesNotContain("can apply this change");

        // No registry is asked for an image of localhost.
        browser.click("Cancel").planEdit("osmia/host", "localhost/web")
                .await("1 task would stay pending", "does not run as root", "start the engine", "Deploy anyway")
                .picture("deploy-no-engine");
    }

    private List<String> quickstart(String... flags) throws Exception {
        List<String> command = new ArrayList<>(List.of("env", "-C", home.toString()));
        if (Wanted.isRoot()) {
            command.addAll(List.of("setpriv", "--reuid=nobody", "--regid=65534", "--clear-groups"));
        }
        command.addAll(List.of(home + "/osmia/bin/osmia", "quickstart"));
        command.addAll(List.of(flags));
        return run(command);
    }

    private List<String> run(List<String> command) throws Exception {
        Distribution.Result result = Distribution.run(Map.of("HOME", home.toString(), "XDG_STATE_HOME", home + "/state",
                "XDG_CACHE_HOME", home + "/cache", "OSMIA_CONF_DIR", home + "/conf"), command);
        assertThat(result.code()).as("%s: %s", command, result.err()).isZero();
        return result.lines();
    }

    private String write(String name, String content) throws IOException {
        return Files.writeString(home.resolve(name), content).toString();
    }
}
