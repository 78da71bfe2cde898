package io.osmia.itests.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.cluster.PluginJars;
import io.osmia.itests.harness.Closing;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.HostProcesses;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.Proxy;
import io.osmia.itests.harness.Services;
import io.osmia.wire.swarmkit.CreateServiceRequest;
import io.osmia.wire.swarmkit.GetServiceRequest;
import io.osmia.wire.swarmkit.RestartPolicy;
import io.osmia.wire.swarmkit.ServiceSpec;
import io.osmia.wire.swarmkit.Task;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/**
 * The pages of a follower in a cluster of three managers, in headless Chromium. With {@code -Dosmia.screenshots=DIR} it stores
 * pictures of them: light and wide, dark and narrow.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class DashboardIT {

    private static final String HTML = "<img src=x onerror=window.hacked=1><script>window.hacked=1</script>";

    private final List<AutoCloseable> open = new ArrayList<>();
    private Path dir;
    private Browser browser;
    private Cluster cluster;
    private Node manager;
    private String web;

    @BeforeAll
    void start(@TempDir(factory = OnDisk.class) Path folder) throws IOException {
        dir = folder;
        browser = new Browser(dir.resolve("browser"));
        open.add(browser);
        cluster = Cluster.in(dir);
        open.add(cluster);
        cluster.found("m1");
        manager = cluster.joinManager("m2");
        cluster.joinManager("m3");
        browser.open(Links.of(manager)).await("3 of 3", "osmia service create");
        osmia("secret", "create", "password", "--file",
                Files.writeString(dir.resolve("password"), "sesame").toString());
        osmia("config", "create", "settings", "--file",
                Files.writeString(dir.resolve("settings"), "colour = blue").toString());
        // With the long period no node becomes DOWN, which would change the plans.
        osmia("cluster", "update", "--label-add", "osmia.strategy.shadow=binpack", "--heartbeat-period", "40s");
        web = create("web", "echo hello from $HOSTNAME; exec sleep 100000", "--replicas", "3", "--label",
                "com.docker.stack.namespace=shop", "--update-parallelism", "0");
        create("vault", "true", "--replicas", "0", "--secret", "password", "--config", "settings");
        awaitRunning(3);
    }

    @AfterEach
    void noScriptHasFailed() {
        assertThat(browser.errors()).isEmpty();
    }

    @AfterAll
    void stop() {
        Closing.all(open);
    }

    @Test
    @Order(1)
    void everyPageShowsTheCluster() throws IOException {
        page("/", "m1", "m2", "m3", "web");
        page("/services", "web", "3 of 3");
        page("/stacks/shop", "shop", "3 of 3");
        page("/services/" + web, "web.1", "web.3", "Memory");
        page("/services/" + web + "/logs", "hello from");
        page("/services/" + web + "/history", "Revision 1");
        page("/tasks/" + tasks(web).getFirst().getId(), "Duration", "assigned", "running");
        page("/tasks/" + tasks(web).getFirst().getId() + "/logs", "hello from");
        page("/nodes", "m1", "leader");
        page("/nodes/" + manager.id().orElseThrow(), "m2", "web.");
        page("/secrets", "password", "vault");
        assertThat(browser.click("password").await("Used by", "0 of 0").text()).doesNotContain("sesame");
        page("/configs", "settings", "vault");
        browser.click("settings").await("colour = blue");
        page("/volumes", "osmia volume create");
        page("/networks", "osmia network create");
        osmia("network", "create", "inner");
        browser.await("inner");
        page("/events", "inner", "password");
        page("/plugins", "process", "spread", "Shadow decisions", "Different");
        page("/tasks/none", "No such task");

        String job = create("nightly", "true", "--schedule", "@yearly");
        osmia("service", "run", "nightly");
        page("/services/" + job, "Runs", "completed");
        osmia("service", "rm", "nightly");
        browser.await("No such service");
    }

    @Test
    void aWaitingTaskNeedsAttentionAndSaysWhyForEachNode() throws IOException {
        create("picky", "true", "--constraint", "node.labels.disk==ssd");
        page("/", "Needs attention", "1 task waits", "osmia task why picky.1");
        browser.click("Acknowledge").awaitGone("1 task waits").click("1 acknowledged problem")
                .await("acknowledged by administrator").click("Undo").awaitGone("acknowledged by").go("/");
        browser.click("Show the cause").await("Why it is pending", "m1", "m2", "m3", "node.labels.disk");
        browser.picture("task-waits");
        osmia("service", "rm", "picky");
        browser.await("No such service").go("/").await("nothing needs attention");
    }

    @Test
    void servicesAreChangedAfterTheirPlan() throws IOException {
        browser.go("/services/" + web).click("Scale").type("Replicas", "4").await("1 task created");
        assertThat(spec().getReplicated().getReplicas()).isEqualTo(3);
        browser.confirm("Scale").await("4 of 4");

        List<String> before = tasks(web).stream().map(Task::getId).toList();
        browser.click("Restart").await("4 tasks replaced");
        browser.confirm("Restart").await("all tasks are replaced",
                () -> tasks(web).size() == 4 && tasks(web).stream().noneMatch(task -> before.contains(task.getId())));

        browser.click("Change image").type("Image", "osmia/host:2").click("Show the plan").await("4 tasks replaced");
        browser.confirm("Change image");
        awaitImage("osmia/host:2");
        page("/services/" + web + "/history", "Revision 3", "osmia/host:2");
        browser.go("/services/" + web).click("Roll back").await("4 tasks replaced");
        browser.confirm("Roll back");
        awaitImage("osmia/host");

        osmia("service", "update", "web", "--update-canary", "1", "--image", "osmia/host:3");
        browser.await("unpromoted", "new tasks beside the old ones").click("Promote").await("can apply this change");
        browser.confirm("Promote");
        awaitImage("osmia/host:3");
        osmia("service", "update", "web", "--label-rm", "osmia.update.canary", "--replicas", "3");
        awaitRunning(3);
    }

    @Test
    void aNodeIsDrainedActivatedAndGetsTasksByRebalancing() {
        String m3 = cluster.node("m3").id().orElseThrow();
        osmia("service", "scale", "web=6");
        awaitRunning(6);
        browser.go("/nodes/" + m3).click("Drain").await("can apply this change", "from m3");
        browser.confirm("Drain").await("drained").await("m3 is empty",
                () -> tasks(web).size() == 6 && tasks(web).stream().noneMatch(task -> task.getNodeId().equals(m3)));
        browser.click("Activate").await("can apply this change");
        browser.confirm("Activate").awaitGone("drained");
        browser.go("/services/" + web).click("Rebalance").await("to m3");
        browser.confirm("Rebalance").await("m3 has its share",
                () -> tasks(web).stream().filter(task -> task.getNodeId().equals(m3)).count() == 2);
        browser.awaitGone("rebalancing");
        osmia("service", "scale", "web=3");
        awaitRunning(3);
    }

    @Test
    void aTerminalRunsAProgramBesideATask() throws IOException {
        browser.go("/tasks/" + tasks(web).getFirst().getId() + "/terminal").click("Start")
                .await("This task has no terminal")
                .type("Terminal input", "echo $((6 * 7))x\n").await("42x");
        browser.picture("terminal");
        browser.type("Terminal input", "exit 3\n").await("exit code 3");
    }

    @Test
    void anExecutorIsSwappedAndRolledBackUnderItsTasks() throws IOException {
        Map<String, HostProcesses.Identity> before = cluster.processes();
        before.keySet().retainAll(tasks(web).stream().map(Task::getId).toList());
        Path jar = Files.write(dir.resolve("process.jar"),
                PluginJars.withVersion(PluginJars.shipped("osmia-executor-process.jar"), "1.0.7"));
        browser.go("/plugins/process").click("Update")
                .type("Jar", Files.writeString(dir.resolve("text.jar"), "no jar").toString())
                .await("0 of 3 nodes would accept the change.", "refused");
        assertThat(browser.hasButton("Roll out")).isFalse();
        browser.type("Jar", jar.toString()).await("3 of 3 nodes would accept the change.", "would be taken over");
        assertThat(osmia("plugin", "ls", "--all")).doesNotContain("1.0.7");
        browser.click("Roll out").await("3 of 3 nodes changed.");
        browser.picture("rollout");
        browser.click("Close").await("1.0.7");
        browser.picture("plugin");
        assertThat(cluster.nodes()).allMatch(node -> node.cli("plugin", "ls").out().contains("1.0.7"));

        browser.click("Roll back").await("3 of 3 nodes would accept the change.")
                .click("Roll back").await("3 of 3 nodes changed.").click("Close");

        assertThat(osmia("plugin", "ls", "--all")).doesNotContain("1.0.7");
        assertThat(before).hasSize(3);
        assertThat(cluster.processes()).containsAllEntriesOf(before);
    }

    @Test
    void hostileTextStaysText() throws IOException {
        String text = HTML + "\u001b[31m\u202e";
        Path output = Files.writeString(dir.resolve("hostile"), text + "\n" + "x".repeat(1 << 20) + "\n");
        String id = create("hostile", "cat " + output + "; exec sleep 100000", "--label",
                "note=" + text + "y".repeat(200_000),
                "--label", "com.docker.stack.namespace=" + HTML);
        ServiceSpec.Builder broken = Services.spec("broken", 1, "/" + text);
        broken.getTaskBuilder().getRestartBuilder().setCondition(RestartPolicy.RestartCondition.NONE);
        manager.control().createService(CreateServiceRequest.newBuilder().setSpec(broken).build());
        osmia("node", "update", "m1", "--label-add", "note=" + text);
        String shown = HTML + "\\x1b[31m\\u202e";

        page("/services/" + id, shown, "more characters");
        page("/services/" + id + "/logs", HTML + "\\u202e", "more characters"); // logs lose their colours
        page("/nodes/" + cluster.node("m1").id().orElseThrow(), shown);
        page("/?group=node.labels.note", "note = " + shown, "0 of 1 tasks run");
        browser.click("Show the cause").await("Last output of").click("broken.1").await("Duration", HTML);
        page("/events", HTML);
        assertThat(browser.text()).doesNotContain("\u001b", "\u202e");
        assertThat(browser.script("return 'hacked' in window").getAsBoolean()).isFalse();
        osmia("service", "rm", "hostile", "broken");
    }

    @Test
    void aViewerSeesNoButtonsAndIsRefused() throws IOException {
        String link = Links.of(manager, dir, "vera", "viewer");
        try {
            browser.open(link).await("vera · viewer").go("/services/" + web).await("web.1", "Command");
            assertThat(List.of("Scale", "Restart", "Change image", "Roll back")).noneMatch(browser::hasButton);
            assertThat(browser.go("/plugins/process").await("Node by node").hasButton("Update")).isFalse();
            assertThat(browser.go("/tasks/" + tasks(web).getFirst().getId()).await("Duration").text())
                    .doesNotContain("Terminal");
            assertThat(browser.script("""
                    return import('/api.js').then((api) => api.call('Control/RemoveService', { serviceId: arguments[0] }))
                      .then(() => 'removed', (error) => error.code)""", web).getAsString())
                    .isEqualTo("PERMISSION_DENIED");

            osmia("cluster", "certificate", "--revoke", "vera");
            browser.await("The session has ended", "osmia dashboard");
            browser.open(link).await("This link was already used", "osmia dashboard");
            assertThat(browser.errors()).singleElement().asString().contains("/api/login", "403");
        } finally {
            browser.open(Links.of(manager)).await("administrator · operator");
        }
    }

    @Test
    @Order(Integer.MAX_VALUE - 1)
    void aLostConnectionIsShownAndResumed() throws IOException {
        URI link = URI.create(Links.of(manager));
        AtomicReference<Proxy.Fate> fate = new AtomicReference<>(Proxy.Fate.PASS);
        try (Proxy proxy = new Proxy(new InetSocketAddress(link.getHost(), link.getPort()), _ -> fate.get())) {
            browser.open("http://" + proxy.address() + "/?" + link.getQuery() + "#/services").await("web");
            fate.set(Proxy.Fate.CLOSE);
            proxy.apply();
            browser.await("The connection to the manager is lost", "web");
            create("meanwhile", "true", "--replicas", "0");
            fate.set(Proxy.Fate.PASS);
            browser.await("meanwhile").awaitGone("is lost").open(Links.of(manager));
            assertThat(browser.errors()).allMatch(error -> error.contains("WebSocket connection"));
        }
    }

    @Test
    @Order(Integer.MAX_VALUE)
    void aPageOutlivesTheLeader() throws Exception {
        Node leader = cluster.leader();
        Node follower = leader.equals(manager) ? cluster.node("m3") : manager;
        browser.open(Links.of(follower)).await("3 of 3");
        browser.script("window.notReloaded = true");

        leader.kill();

        cluster.leader(); // the page may still name the dead one
        browser.await("2 of 3").awaitGone("no leader");
        browser.picture("leader-killed");
        browser.go("/services/" + web).click("Scale").type("Replicas", "0").await("3 tasks stopped");
        browser.confirm("Scale").await("0 of 0");
        assertThat(browser.script("return window.notReloaded === true").getAsBoolean()).isTrue();
    }

    private void page(String route, String... texts) throws IOException {
        browser.go(route).await(texts);
        browser.picture(route.replaceAll("[a-z0-9]{25}", "id").replaceAll("\\W", "-"));
    }

    private String osmia(String... words) {
        return Links.run(manager, words);
    }

    private String create(String name, String script, String... flags) {
        return osmia(
                Stream.concat(Stream.of("service", "create", "--name", name, "--image", "osmia/host", "--command", "sh",
                        "--args=-c", "--args", script), Stream.of(flags)).toArray(String[]::new));
    }

    private ServiceSpec spec() {
        return manager.linearizable().getService(GetServiceRequest.newBuilder().setServiceId(web).build()).getService()
                .getSpec();
    }

    private List<Task> tasks(String service) {
        return manager.running().stream().filter(task -> task.getServiceId().equals(service)).toList();
    }

    private void awaitRunning(int count) {
        browser.await(count + " tasks of web run", () -> tasks(web).size() == count);
    }

    private void awaitImage(String image) {
        browser.await("all tasks have the image " + image, () -> tasks(web).size() == 4
                && tasks(web).stream().allMatch(task -> task.getSpec().getContainer().getImage().equals(image)));
    }
}
