package io.osmia.itests.dashboard;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Closing;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.problems.Operator;
import io.osmia.itests.updates.GitServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Three things are wrong at once, and each cause is at most two clicks from the first page. With {@code -Dosmia.screenshots=DIR},
 */
@LongTest
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DashboardBadDayIT {

    private static final String SHOP = """
            services:
              api:
                image: osmia/host
                command: [sh, %s]
                environment:
                  DB_PASSWORD: {secret: %s}
                deploy: {update_config: {monitor: 1h}, restart_policy: {delay: 3s}}
              web: {image: osmia/host, command: sleep 100000, deploy: {replicas: 2}}
            secrets:
              db_password: {external: true}
              staging_password: {external: true}
            """;
    private static final String API = """
            echo 'shop-api 2.4.1 starting'
            echo 'connecting to postgres://shop@db:5432/shop'
            [ "$DB_PASSWORD" = sesame ] && exec sleep 100000
            echo 'FATAL: password authentication failed for user "shop"'
            exit 1
            """;
    private static final String BLOG = """
            services:
              web:
                image: osmia/host
                command: [sh, -c, '[ $$THEME = light ] && exec sleep 100000; echo "no theme named $$THEME"; exit 3']
                environment: {THEME: %s}
                deploy: {update_config: {monitor: 1s}, rollback_config: {monitor: 1s}}
            """;

    private final List<AutoCloseable> open = new ArrayList<>();
    private Path dir;
    private Browser browser;
    private Operator osmia;
    private String commit;

    @BeforeAll
    void start(@TempDir(factory = OnDisk.class) Path folder) throws Exception {
        dir = folder;
        browser = new Browser(dir.resolve("browser"));
        open.add(browser);
        Cluster cluster = Cluster.inJvm(dir);
        open.add(cluster);
        osmia = new Operator(cluster.found("alpha"));
        cluster.joinWorker("beta");
        osmia.runs("cluster update --task-history 100"); // a slow browser still finds the failed task
        osmia.runs("node update beta --label-add disk=ssd");
        osmia.runs("service create --name search --reserve-cpu 0.5 --reserve-memory 4096g"
                + " --constraint node.labels.disk==ssd osmia/host sleep 100000");
        pushABadCommit();
        deployAWrongPassword();
    }

    private void pushABadCommit() throws Exception {
        GitServer git = new GitServer(dir.resolve("git"));
        open.add(git);
        osmia.runs("secret create token " + git.file("token"));
        git.commit("blog", "stack.yml", BLOG.formatted("light"));
        osmia.runs("git add blog " + git.source("blog") + " --file stack.yml");
        osmia.awaits("git ls", "deployed");
        commit = git.commit("blog", "stack.yml", BLOG.formatted("drak"));
        osmia.runs("git sync blog");
        osmia.awaits("git ls", "was rolled back");
    }

    private void deployAWrongPassword() throws IOException {
        osmia.runs("secret create db_password " + file("right", "sesame"));
        osmia.runs("secret create staging_password " + file("wrong", "barley"));
        Path api = file("api.sh", API);
        osmia.runs("stack deploy --detach --no-atomic shop -c " + file("shop.yml", SHOP.formatted(api, "db_password")));
        osmia.awaits("service logs shop_api", "connecting");
        osmia.runs("stack deploy --detach --no-atomic shop -c "
                + file("shop.yml", SHOP.formatted(api, "staging_password")));
    }

    @BeforeEach
    void openTheFirstPage() {
        browser.look(1280, 800, false).open(Links.of(osmia.manager())).awaitIn("Needs attention",
                "shop_api: Crash loop",
                "The update is paused", "search: 1 task waits", "blog: Commit " + commit);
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
    void eachCauseIsOneProblem() throws IOException {
        browser.await("three problems are listed",
                () -> browser.script("return document.querySelectorAll('.problem').length").getAsInt() == 3);
        browser.await("% reserved").picture("first-page");
    }

    @Test
    void aWrongPassword() throws IOException {
        findTheWrongPassword("DB_PASSWORD=.*db_password", "DB_PASSWORD=.*staging_password");
        browser.picture("password-1").click("shop_api.1")
                .awaitIn("Why it failed", "password authentication failed", "exit code 1").picture("password-2");
    }

    @Test
    void aViewerFindsItToo() throws IOException {
        browser.open(Links.of(osmia.manager(), dir, "vera", "viewer")).await("vera · viewer");
        // A viewer sees no values of variables.
        findTheWrongPassword("secretName\\s+db_password\\s+staging_password");
        assertThat(browser.hasButton("Edit")).isFalse();
    }

    private void findTheWrongPassword(String... difference) {
        browser.click("shop_api").awaitIn("Why it fails", "password authentication failed", "exit code 1",
                "\\d+ restarts", "revision 2", "by administrator.*, in a deployment")
                .awaitIn("Why it fails", difference);
        assertThat(browser.text()).doesNotContain("sesame", "barley");
    }

    @Test
    void aTaskWithoutRoom() throws IOException {
        browser.click("search")
                .awaitIn("Why it is pending", "search.1 needs\\s+0.5 cores\\s+4 TiB\\s+node.labels.disk==ssd",
                        "(?s)beta.*GiB\\s+unreserved\\s+disk=ssd.*alpha.*GiB\\s+unreserved\\s+no labels")
                .picture("room-1");
        browser.click("beta").await("Memory reserved", "GiB unreserved").picture("room-2");
    }

    @Test
    void aFailedCommit() throws IOException {
        browser.click("blog").await("no theme named drak", "exit code 3", "THEME=light", "THEME=drak")
                .awaitIn("Last deployment", "rolled back", "commit " + commit).picture("commit-1");
        browser.click("History").await("blog_web created", "blog_web updated").picture("commit-2");
        browser.click("Stacks").await("Routes and ports", "rolled back").picture("stacks");
    }

    @Test
    void anEditWarnsOfTheNextCommit() throws IOException {
        browser.go("/services/blog_web").click("Edit").type("Variable 1", "THEME=dark").click("Show the plan")
                .await("from the branch main of https://127.0.0.1", "The next commit", "THEME=dark")
                .picture("edit-git");
    }

    @Test
    void aPhoneShowsTheProblemsBeforeTheMenu() throws IOException {
        assertThat(browser.look(400, 800, false).text()).doesNotContain("Secrets");
        assertThat(browser.script("return document.querySelector('main').offsetTop").getAsInt()).isLessThan(60);
        browser.click("Menu").await("Secrets").picture("menu");
        browser.look(400, 800, false).click("Nodes").await("Add a node").awaitGone("Secrets");
    }

    private Path file(String name, String content) throws IOException {
        return Files.writeString(dir.resolve(name), content);
    }
}
