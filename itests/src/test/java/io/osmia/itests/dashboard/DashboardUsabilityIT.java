package io.osmia.itests.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Closing;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.Distribution;
import io.osmia.itests.harness.Node;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.Services;
import io.osmia.itests.harness.SharedCluster;
import io.osmia.wire.swarmkit.CreateServiceRequest;
import io.osmia.wire.swarmkit.GetServiceRequest;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.io.IOException;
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

/** The behaviour of the pages that needs only one node: keyboard, width, contrast, long lists, and the guards of actions. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@LongTest
@ExtendWith(SharedCluster.class)
class DashboardUsabilityIT {

    // WebDriver's codes of keys
    private static final String TAB = "\uE004";
    private static final String ENTER = "\uE007";
    private static final String ESCAPE = "\uE00C";

    /** Lists the texts whose contrast is below the 4.5 of WCAG AA, a squeezed first column, and a page that is wider than its window. */
    private static final String FLAWS = """
            const channels = (colour) => colour.match(/[\\d.]+/g).map(Number);
            const linear = (c) => (c <= 0.04045 ? c / 12.92 : ((c + 0.055) / 1.055) ** 2.4);
            const light = ([r, g, b]) => 0.2126 * linear(r / 255) + 0.7152 * linear(g / 255) + 0.0722 * linear(b / 255) + 0.05;
            const behind = (e) => {
              const colour = channels(getComputedStyle(e).backgroundColor);
              return colour.length === 3 ? colour : behind(e.parentElement);
            };
            const flaws = [...document.querySelectorAll('#app *')]
              .filter((e) => [...e.childNodes].some((n) => n.nodeType === Node.TEXT_NODE && n.data.trim()))
              .filter((e) => {
                const pair = [light(channels(getComputedStyle(e).color)), light(behind(e))];
                return Math.max(...pair) / Math.min(...pair) < 4.5;
              })
              .map((e) => e.outerHTML);
            if (document.querySelector('.table:not(.wrapping) th')?.offsetWidth < 70) flaws.push('no room for the first column');
            const page = document.documentElement;
            return page.scrollWidth > page.clientWidth ? [...flaws, 'too wide: ' + page.scrollWidth] : flaws;""";

    private final List<AutoCloseable> open = new ArrayList<>();
    private Browser browser;
    private Node node;

    @BeforeAll
    void start(@TempDir(factory = OnDisk.class) Path dir) throws IOException {
        browser = new Browser(dir.resolve("browser"));
        open.add(browser);
        Cluster cluster = Cluster.in(dir);
        open.add(cluster);
        node = cluster.found("m1");
        browser.open(osmia("dashboard")).await("1 of 1");
    }

    @BeforeEach
    void widen() {
        browser.look(1280, 800, false);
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
    void theKeyboardAloneFindsAndScalesAService() {
        String id = create(Services.spec("typed", 0, "sleep", "100000"));
        browser.go("/services").await("typed", "Mode").press("/yped");
        browser.await("one service is listed", () -> rows() == 1).press(TAB + ENTER).await("Command", "Scale");

        tabTo("Scale").press(ENTER).await("Nothing would change").press(ESCAPE);
        browser.await("the dialog is removed",
                () -> browser.script("return document.querySelector('dialog')").isJsonNull());
        browser.press(ENTER).await("Nothing would change").press("1").await("1 task created").press(ENTER)
                .awaitGone("Cancel");

        assertThat(spec(id).getReplicated().getReplicas()).isEqualTo(1);
    }

    @Test
    void pagesFitANarrowWindowAndHaveContrastInBothThemes() {
        ServiceSpec.Builder spec = Services.spec("w".repeat(63), 1, "true");
        spec.getTaskBuilder().getPlacementBuilder().addConstraints("node.labels.missing==" + "y".repeat(80));
        String id = create(spec);
        osmia("service", "update", id, "--env", "COLOUR=blue");
        osmia("volume", "create", "--driver", "absent.example", "data");
        Map<String, String> pages =
                Map.of("/", "osmia task why", "/services", "Tasks", "/services/" + id, "Constraints",
                        "/services/" + id + "/history", "COLOUR=blue", "/nodes", "Add a node",
                        "/nodes/" + node.id().orElseThrow(), "Role",
                        "/problems", "Alerts", "/deploy", "Further files",
                        "/volumes", "not created", "/events", "Change");

        pages.forEach((route, text) -> {
            browser.go("/none").await("No such page").go(route).await(text);
            for (boolean dark : List.of(false, true)) {
                assertThat(browser.look(400, 800, dark).script(FLAWS).getAsJsonArray()).as("%s, dark: %s", route, dark)
                        .isEmpty();
            }
            for (int width : List.of(860, 1100)) {
                assertThat(browser.look(width, 800, false).script(FLAWS).getAsJsonArray()).as("%s at %d", route, width)
                        .isEmpty();
            }
        });
    }

    @Test
    void aLongListHoldsOnlyTheRowsNearTheScreenAndIsSorted() {
        ServiceSpec.Builder spec = Services.spec("many", 600, "true");
        spec.getTaskBuilder().getPlacementBuilder().addConstraints("node.labels.missing==yes");
        browser.go("/services/" + create(spec)).await("Replicas 600", "many.1\t");
        assertThat(rows()).isLessThan(100);

        browser.await("the last slot is shown", () -> {
            browser.script("scrollTo(0, document.body.scrollHeight)"); // the list may still grow
            return browser.text().contains("many.600");
        }).awaitGone("many.1\t");

        assertThat(rows()).isLessThan(100);

        browser.script("scrollTo(0, 0)");
        browser.await("many.1\t").click("Sort by Task").click("Sort by Task").awaitGone("many.1\t").await("many.600");
    }

    @Test
    void logsAreSearchedAndFollowed() {
        String id = create(Services.spec("talker", 1, "sh", "-c", "echo 'apple (red)'; echo pear; exec sleep 100000"));
        browser.go("/services/" + id).await("talker.1", "1 of 1").click("Logs").await("apple", "pear");

        browser.type("Search the lines", "E (R").await("1 of 2 lines", "apple (red)").awaitGone("pear");
        osmia("service", "restart", id);

        browser.await("2 of 4 lines");
    }

    @Test
    void anUpdateIsShownByWavesAndTakenBackToARevision() {
        String id = create(Services.spec("waves", 3, "sleep", "100000"));
        browser.go("/services/" + id).await("waves.1", "3 of 3");

        osmia("service", "update", id, "--env", "STEP=2", "--update-parallelism", "2", "--update-delay", "1h");

        browser.await("Update: batch 2 of 2", "2 up to date", "1 to replace");
        browser.click("History").await("STEP=2").click("Roll back to 1").await("2 tasks replaced");
        browser.click("Roll back to 1").await("Revision 3");
        assertThat(spec(id).getTask().getContainer().getEnvList()).isEmpty();
    }

    @Test
    void aChangeByOthersAfterThePlanLeadsToANewPlan() {
        String id = create(Services.spec("shared", 0, "sleep", "100000"));
        browser.go("/services/" + id).await("shared").click("Scale").type("Replicas", "1")
                .await("can apply this change");
        osmia("service", "update", id, "--constraint-add", "node.labels.missing==yes");

        browser.click("Scale").await("shared was changed after the plan", "1 task would stay pending");

        assertThat(spec(id).getReplicated().getReplicas()).isZero();
        browser.click("Scale anyway").awaitGone("Cancel");
        assertThat(spec(id).getReplicated().getReplicas()).isEqualTo(1);
        assertThat(spec(id).getTask().getPlacement().getConstraintsList()).hasSize(1);
    }

    @Test
    void anImageOfAnotherRegistryLosesTheCredentials() {
        ServiceSpec.Builder spec = Services.spec("private", 0);
        spec.getTaskBuilder().getContainerBuilder().setImage("registry.invalid/app:1").getPullOptionsBuilder()
                .setRegistryAuth("eyJ1c2VybmFtZSI6ImEiLCJwYXNzd29yZCI6ImIifQ==");
        String id = create(spec);
        browser.go("/services/" + id).await("registry.invalid").click("Restart").await("can apply this change")
                .click("Restart").awaitGone("Cancel");
        assertThat(spec(id).getTask().getContainer().hasPullOptions()).isTrue();

        browser.click("Change image").type("Image", "localhost/app:2").click("Show the plan")
                .await("can apply this change");
        browser.click("Change image").awaitGone("Cancel");

        assertThat(spec(id).getTask().getContainer().getImage()).isEqualTo("localhost/app:2");
        assertThat(spec(id).getTask().getContainer().hasPullOptions()).isFalse();
    }

    private Browser tabTo(String name) {
        return browser.await("the focus is on " + name,
                () -> browser.press(TAB).script("return document.activeElement.innerText").getAsString().equals(name));
    }

    private int rows() {
        return browser.script("return document.querySelectorAll('tbody tr:not(.gap)').length").getAsInt();
    }

    private String create(ServiceSpec.Builder spec) {
        return node.control().createService(CreateServiceRequest.newBuilder().setSpec(spec).build()).getService()
                .getId();
    }

    private ServiceSpec spec(String id) {
        return node.control().getService(GetServiceRequest.newBuilder().setServiceId(id).build()).getService()
                .getSpec();
    }

    private String osmia(String... words) {
        Distribution.Result result = node.cli(words);
        assertThat(result.code()).as("%s: %s", List.of(words), result.err()).isZero();
        return result.out().strip();
    }
}
