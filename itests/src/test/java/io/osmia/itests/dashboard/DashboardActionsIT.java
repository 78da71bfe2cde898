package io.osmia.itests.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpHandlers;
import com.sun.net.httpserver.HttpServer;
import io.osmia.itests.LongTest;
import io.osmia.itests.cluster.LabelPolicy;
import io.osmia.itests.cluster.PluginJars;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;

/** Problems, alerts, backups, teams and routes, and the details of lists, logs and charts. */
@LongTest
class DashboardActionsIT extends OneManager {

    @Test
    void aListIsSorted() throws IOException {
        osmia("config create large " + file("large", "x".repeat(2000)));
        osmia("config create small " + file("small", "x".repeat(900)));
        browser.go("/configs").click("Sort by Size")
                .await("900 B are first", () -> browser.text().matches("(?s).*small.*large.*"))
                .click("Sort by Name").await("ascending", () -> browser.text().matches("(?s).*large.*small.*"))
                .click("Sort by Name").await("descending", () -> browser.text().matches("(?s).*small.*large.*"));
    }

    @Test
    void aServiceIsFoundByNameWithItsCanaryAndItsAuthor() throws IOException {
        osmia("service create --name blog --env WORD=first --update-canary 1 osmia/host sh "
                + file("blog.sh", "echo $WORD; exec sleep 100000"));
        browser.go("/services/blog/logs").await("first");
        osmia("service update blog --env WORD=second");

        assertThat(browser.await("canarysecond").text()).doesNotContain("canaryfirst");
        assertThat(browser.click("Overview").await(" canary\t", "Replicas 2").text()).containsOnlyOnce(" canary\t");
        browser.click("History").await("by administrator@m1");
    }

    @Test
    void aProblemIsAcknowledged() {
        osmia("service create --name picky --constraint node.labels.disk==ssd osmia/host true");
        browser.go("/problems?find=picky").await("Alerts").click("Acknowledge for a day").await("Acknowledged\n",
                "acknowledged by administrator");
        osmia("service rm picky");
    }

    @Test
    void anEndedProblemStaysOnThePage() {
        osmia("plugin set retire managers=3");
        browser.go("/problems?find=retire").await("retire-incomplete, started");
        osmia("plugin set retire managers=0");
        browser.await("Resolved\n", "retire-incomplete", "resolved ");
    }

    @Test
    void aNodeShowsItsDisksAndNoErrorAfterAnUpdateOfAPlugin() throws IOException {
        osmia("plugin update " + Files.write(dir.resolve("process.jar"),
                PluginJars.withVersion(PluginJars.shipped("osmia-executor-process.jar"), "1.0.7")));
        browser.await("the node has sent its new description",
                () -> browser.api("api.call('Control/ListNodes', {})").contains("process@1.0.7"));

        assertThat(browser.go("/nodes").await("Disk used").click("m1").await("Disk space", " free of ", "Heartbeat")
                .text()).doesNotContain("Last error");
    }

    @Test
    void aPluginIsInstalled() throws IOException {

        browser.go("/plugins").await("spread").click("Install")
                .type("Jar", LabelPolicy.jar(dir, "acme", "1.0.0").toString())
                .await("would accept the change").click("Roll out").await("1 of 1 node changed").click("Close")
                .await("acme");
        osmia("plugin remove --all acme");
    }

    @Test
    void httpsIsEnabled() {
        browser.go("/routes").await("No routes yet").click("Enable HTTPS").click("I run my own proxy")
                .confirm("Enable HTTPS")
                .await("the local CA exists", () -> node.cli("route", "ca").out().contains("BEGIN CERTIFICATE"));
    }

    @Test
    void anAlertIsAddedTestedAndRemoved() throws IOException {
        HttpServer receiver = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0, "/",
                HttpHandlers.of(200, Headers.of(), ""));
        receiver.start();
        try {
            browser.go("/problems").click("Add an alert").type("Name", "pager")
                    .type("URL", "http://127.0.0.1:" + receiver.getAddress().getPort() + "/").confirm("Add an alert")
                    .await("webhook at 127.0.0.1")
                    .click("Test").await("Cancel").click("Test").await("has accepted").click("Close")
                    .click("Remove").confirm("Remove").await("No alerts yet");
        } finally {
            receiver.stop(0);
        }
    }

    @Test
    void aBackupIsWrittenAndVerified() {
        browser.go("/backups").click("Back up now").confirm("Back up now").awaitGone("none yet")
                .click("Verify").await("Cancel").click("Verify").await("Intact: ");
    }

    @Test
    void aTeamIsCreatedChangedAndRemoved() {
        browser.go("/teams").click("Create a team").type("Name", "shop").type("Cores", "1.5").type("Ports", "8000-8099")
                .confirm("Create a team").await("of 1.5 cores")
                .click("Change").type("Memory in GiB", "2").confirm("Change")
                .await("of 1.5 cores", "of 2 GiB", "8000-8099")
                .click("Remove").confirm("Remove").await("No teams yet");
    }

    @Test
    void aChartHasSamplesFromBeforeItsPage() {
        String id = osmia(
                "service create --name idle --image osmia/host --command sleep --args 100000 ");
        browser.await("the leader has a sample", () -> browser
                .api("api.call('Statistics/ListUsage', {history: true, serviceIds: ['" + id + "']})")
                .matches(".*memoryBytes\":\"[1-9].*"));
    }
}
