package io.osmia.itests.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Closing;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.SharedCluster;
import io.osmia.wire.UpdateCodes;
import io.osmia.wire.osmia.UpdateCode;
import io.osmia.wire.swarmkit.ListServicesRequest;
import java.io.IOException;
import java.net.http.HttpClient;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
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

/** Stacks, services, their objects and nodes are managed in headless Chromium. */
@LongTest
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(SharedCluster.class)
class DashboardManagementIT {

    private static final String IDLE =
            "services: {web: {image: osmia/host, command: sleep 100000, deploy: {replicas: 0}}}";

    private final List<AutoCloseable> open = new ArrayList<>();
    private Path dir;
    private Browser browser;
    private Cluster cluster;
    private Node manager;

    @BeforeAll
    void start(@TempDir(factory = OnDisk.class) Path folder) throws IOException {
        dir = folder;
        browser = new Browser(dir.resolve("browser"));
        open.add(browser);
        cluster = Cluster.in(dir);
        open.add(cluster);
        manager = cluster.found("m1");
        osmia("team create blog --tasks 5 --ports 8000-8009 --hosts *.blog.example.org");
        osmia("team create rival");
        osmia("cluster certificate ci " + dir + "/ci --role deployer --team blog");
        osmia("cluster certificate vera " + dir + "/vera --role viewer");
    }

    @BeforeEach
    void signIn() {
        browser.look(1280, 800, false).open(Links.of(manager)).await("administrator");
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
    void aStackIsPromotedAndTakenBackToARevision() throws IOException {
        deploy("pair", """
        x-process: &process
          image: osmia/host
          command: sleep 100001
          deploy: {replicas: 2, labels: {osmia.update.canary: "1"}, update_config: {monitor: 1s}}
        services: {a: *process, b: *process}
        """);
        browser.go("/stacks/pair").await("4 of 4 tasks running").click("File");
        browser.planEdit("100001", "100002").confirm("Deploy");
        browser.await("both wait for their promotion", () -> manager.control()
                .listServices(ListServicesRequest.getDefaultInstance()).getServicesList().stream()
                .filter(service -> UpdateCodes.of(service.getUpdateStatus()) == UpdateCode.PROMOTABLE).count() == 2);

        browser.click("Promote").await("Promotes revision 2 of pair_a", "Promotes revision 2 of pair_b", "100002")
                .picture("stack-promote").confirm("Promote")
                .await("all tasks are new", () -> runningWith("100002") == 4);

        assertThat(browser.click("History").await("Revision 2").text()).doesNotContain("Revision 3");
        browser.click("Roll back to 1").confirm("Roll back to 1").await("all tasks are old",
                () -> runningWith("100001") == 4);
    }

    @Test
    void thePageFollowsAnAtomicDeploymentToItsRollback() throws IOException {
        Path crash = dir.resolve("crash");
        // The first deployment of a stack is never rolled back.
        osmia("stack deploy -c " + write("stack.yml", IDLE) + " brief");
        browser.go("/deploy").type("Name", "brief").type("Compose file", """
                services:
                  web:
                    image: osmia/host
                    command: [sh, -c, "until test -e %s; do sleep 0.1; done; exit 7"]
                    environment: {MODE: "${UNSET}"}
                    deploy: {replicas: 1, labels: {osmia.update.observe: 1h}}
                """.formatted(crash)).click("Show the plan")
                .confirm("Deploy");
        browser.await("Last deployment", "observing", "dashboard").click("1 warning").await("UNSET")
                .picture("stack-deployment").click("History").await("brief_web updated");
        Files.createFile(crash);
        browser.await("automatic rollback", "rolled back", "service brief_web").picture("stack-taken-back");
    }

    @Test
    void aRenamedVolumeNeedsConsent() throws IOException {
        String file =
                "services:\n  db: {image: localhost/db:1, volumes: ['%s:/data'], deploy: {replicas: 0}}\nvolumes: {%1$s: {}}\n";
        deploy("notes", file.formatted("one"));
        browser.go("/deploy").type("Name", "notes").type("Compose file", file.formatted("two")).click("Show the plan")
                .await("would start on notes_two").picture("stack-other-data")
                .click("Allow services to switch to other volumes")
                .click("Show the plan").confirm("Deploy").await("Last deployment");
        assertThat(osmia("stack export notes")).contains("two");
    }

    @Test
    void aPlanThatIsOutdatedIsShownAgainAndNotApplied() throws IOException {
        deploy("race", IDLE);
        browser.go("/stacks/race/file");
        browser.planEdit("100000", "100003").await("update service race_web");
        osmia("service update race_web --env COLLEAGUE=anna");

        browser.click("Deploy").await("was changed after the plan", "Your file now includes those changes");

        assertThat(osmia("stack export race")).contains("COLLEAGUE").doesNotContain("100003");
    }

    @Test
    void aServiceShowsItsSpecAndIsRemoved() throws IOException {
        deploy("full", """
        services:
          db:
            image: osmia/host
            command: sleep 100000
            environment: {COLOUR: blue}
            healthcheck: {test: pg_isready, interval: 7s}
            volumes: ["/srv/db:/data:ro"]
            deploy: {replicas: 0, placement: {constraints: [node.labels.disk==fast]}}
        """);
        browser.go("/services").click("full_db").click("Spec")
                .await("COLOUR=blue", "pg_isready", "7s", "bind /srv/db at /data, read-only", "node.labels.disk==fast")
                .picture("service-spec");

        browser.click("All fields").await("forceUpdate").click("Remove").await("remove service full_db")
                .confirm("Remove");

        browser.await("the service is removed", () -> !osmia("service ls").contains("full_db"));
    }

    @Test
    void aJobRunsNow() {
        Path done = dir.resolve("done");
        browser.go("/services/" + osmia("service create --name yearly --schedule @yearly osmia/host touch " + done));

        browser.click("Run now").confirm("Run now").await("the job has run", () -> Files.exists(done));
    }

    @Test
    void secretsConfigsAndNetworksAreCreatedAndRemoved() throws IOException {
        browser.go("/secrets").click("Create secret").type("Name", "token").click("Create secret")
                .await("either the content or a file")
                .picture("secret-create").type("Or a file", write("token", "x")).confirm("Create secret")
                .click("token");
        remove("secret", "token");
        browser.go("/configs").click("Create config").type("Name", "motd").type("Content", "grüß/dich\nagain")
                .confirm("Create config")
                .click("motd").await("grüß/dich\nagain");
        remove("config", "motd");
        browser.go("/networks").click("Create network").type("Name", "inner").type("Subnet", "10.20.0.0/24")
                .click("Encrypted between nodes")
                .picture("network-create").confirm("Create network").click("inner").await("10.20.0.0/24", "encrypted");
        remove("network", "inner");
    }

    @Test
    void aNodeJoinsAndGetsLabelsAndRoles() throws IOException {
        browser.go("/nodes").click("Add a node")
                .await(osmia("cluster join-token -q worker"), manager.remoteAddress(), "loopback")
                .click("As a manager").await(osmia("cluster join-token -q manager")).picture("join").click("Close");
        browser.click("m1").click("Make worker").await("last manager").click("Cancel");
        cluster.joinWorker("w1");

        browser.go("/nodes").click("w1").click("Set a label").type("Label", "disk=ssd").click("Show the plan")
                .confirm("Set a label")
                .await("disk=ssd").picture("node");
        browser.click("Remove a label").confirm("Remove a label").awaitGone("disk=ssd");
        browser.click("Make manager").confirm("Make manager").await("Make worker").awaitGone("unreachable");
        browser.click("Make worker").confirm("Make worker").await("Make manager");
    }

    @Test
    void aDeployerSeesItsTeamAndDeploysWithinIt() throws IOException {
        deploy("foreign", IDLE);
        browser.open(link("ci")).await("deployer", "m1").picture("deployer-cluster");
        browser.click("Stacks").await("Your team blog", "8000-8009", "0 of 5").picture("deployer-stacks");
        assertThat(browser.text()).doesNotContain("foreign", "rival");
        browser.go("/secrets").click("Create secret").type("Name", "blog_key").type("Stack", "blog")
                .type("Content", "x").confirm("Create secret");

        // No registry is asked for an image of localhost.
        String file = "services:\n  web:\n    image: localhost/blog:1\n    deploy: {replicas: 0}\n";
        browser.go("/deploy").type("Name", "blog").type("Compose file", file + "    volumes: [/srv/other:/data]")
                .click("Show the plan")
                .await("Line 5", "cannot create service").picture("deployer-refused");
        browser.click("Secrets").await("blog_key").go("/deploy");
        assertThat(browser.stackFile()).as("the draft").startsWith(file);
        browser.type("Name", "blog").type("Compose file", file).click("Show the plan").confirm("Deploy")
                .click("History").await("by ci");
        browser.click("Remove").await("remove network blog_default", "remove secret blog_key").confirm("Remove")
                .await("No stacks yet");
    }

    @Test
    void everyActionIsRefusedForAViewerAndForAnotherTeam() throws Exception {
        String label = " --label com.docker.stack.namespace=rival";
        deploy("rival", IDLE);
        deploy("rival", IDLE.replace("100000", "100004"));
        String job = osmia("service create --name rival_job --schedule @yearly" + label + " osmia/host true");
        String named = "'annotations':{'name':'rival_new','labels':{'com.docker.stack.namespace':'rival'}}";
        List<String> calls = new ArrayList<>(
                List.of("Jobs/RunJob {'serviceId':'" + job + "'}", "Control/RemoveService {'serviceId':'" + job + "'}",
                        "Control/CreateSecret {'spec':{'data':'eA=='," + named + "}}",
                        "Control/CreateConfig {'spec':{'data':'eA=='," + named + "}}",
                        "Control/CreateNetwork {'spec':{" + named + "}}",
                        "Control/RemoveSecret {'secretId':'"
                                + osmia("secret create rival_key " + write("data", "x") + label) + "'}",
                        "Control/RemoveConfig {'configId':'"
                                + osmia("config create rival_conf " + write("data", "x") + label) + "'}",
                        "Control/RemoveNetwork {'networkId':'" + osmia("network create rival_net" + label) + "'}",
                        "Control/UpdateNode {'nodeId':'" + manager.id().orElseThrow() + "'}"));
        for (String action : List.of("DEPLOY", "ROLL_BACK", "PROMOTE", "REMOVE")) {
            calls.add("Page/Stack {'stack':'rival','action':'%s','files':{'stack.yml':'%s'}}".formatted(action,
                    Base64.getEncoder().encodeToString(IDLE.getBytes(StandardCharsets.UTF_8))));
        }

        for (String holder : List.of("vera", "ci")) {
            try (HttpClient http = HttpClient.newHttpClient();
                    PageSocket page = new PageSocket(PageSocket.Login.at(http, link(holder)))) {
                for (String call : calls) {
                    String[] parts = call.replace('\'', '"').split(" ", 2);
                    assertThat(page.call(parts[0], parts[1]).toString()).as("%s: %s", holder, call)
                            .containsPattern(
                                    "PERMISSION_DENIED|NOT_FOUND|stack rival not found|cannot create service rival_web: [^\"]*team");
                }
                assertThat(page.call("Control/ListClusters", "{}").toString()).doesNotContain("SWMTKN");
                assertThat(page.call("Page/Stack", "{\"stack\":\"rival\"}").toString())
                        .contains(holder.equals("ci") ? "not found" : "(hidden)").doesNotContain("100004");
            }
        }

        browser.open(link("vera")).await("viewer");
        Map.of("/stacks", "Routes and ports", "/stacks/rival/file", "(hidden)", "/stacks/rival/history", "Revision 1",
                "/deploy", "cannot deploy",
                "/services/" + job + "/spec", "All fields", "/secrets", "rival_key", "/nodes", "leader")
                .forEach((route,
                        text) -> assertThat(browser.go(route).await(text).script(
                                "return document.querySelectorAll('main button:is(.primary, [aria-haspopup])').length")
                                .getAsInt())
                                .as(route).isZero());
    }

    private void remove(String kind, String name) {
        browser.click("Remove").confirm("Remove").await("Create " + kind);
        assertThat(osmia(kind + " ls")).doesNotContain(name);
    }

    private long runningWith(String argument) {
        return manager.running().stream().filter(task -> task.getSpec().getContainer().getArgsList().contains(argument))
                .count();
    }

    private void deploy(String stack, String file) throws IOException {
        osmia("stack deploy --detach -c " + write("stack.yml", file) + " " + stack);
    }

    private String write(String name, String content) throws IOException {
        return Files.writeString(dir.resolve(name), content).toString();
    }

    private String link(String holder) throws IOException {
        return osmia("--host " + manager.remoteAddress() + " --certificates " + dir.resolve(holder) + " dashboard");
    }

    private String osmia(String line) {
        return Links.run(manager, line.split(" "));
    }
}
