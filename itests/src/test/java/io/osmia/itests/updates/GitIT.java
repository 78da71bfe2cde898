package io.osmia.itests.updates;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.engines.PrivateRegistry;
import io.osmia.itests.LongTest;
import io.osmia.itests.harness.Closing;
import io.osmia.itests.harness.Cluster;
import io.osmia.itests.harness.OnDisk;
import io.osmia.itests.harness.SharedCluster;
import io.osmia.itests.problems.Operator;
import io.osmia.model.RegistryAuth;
import io.osmia.wire.osmia.LoginRequest;
import io.osmia.wire.osmia.RegistriesGrpc;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The commands, rights and limits of stacks that follow git. No task runs here: see {@link GitRolloutIT}. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@ExtendWith(SharedCluster.class)
class GitIT {

    private static final String WEB = "services:\n  web:\n    image: localhost/web\n    deploy: {replicas: 0}\n";

    private final List<AutoCloseable> open = new ArrayList<>();
    private Path dir;
    private GitServer git;
    private Operator osmia;

    @BeforeAll
    void start(@TempDir(factory = OnDisk.class) Path folder) throws Exception {
        dir = folder;
        git = new GitServer(dir.resolve("git"));
        Cluster cluster = Cluster.inJvm(dir);
        open.addAll(List.of(cluster, git));
        osmia = new Operator(cluster.found("m1"));
        osmia.runs("secret create token " + git.file("token"));
    }

    @AfterAll
    void stop() {
        Closing.drain(open);
    }

    @Test
    void aTeamsProjectIsDeployedWithItsFilesVariablesAndRights() throws Exception {
        osmia.runs("team create shop");
        osmia.runs("secret create values " + Files.writeString(dir.resolve("values"), "# shop\nWORD='from-secret'\n"));
        git.commit("shop", "deploy/site/index.html", "one");
        git.commit("shop", "deploy/.env", "WORD=lost\nOTHER=from-file");
        String project = WEB
                + "    environment: ['SEEN=$WORD,$OTHER,$PATH.']\n    volumes: ['./site:/site:ro', './data:/data']\n";
        String first = git.commit("shop", "deploy/compose.yaml", project);

        assertThat(osmia.runs("git add shop " + git.source("shop") + " --path deploy --team shop --variables values"))
                .contains("create service shop_web", first);
        assertThat(osmia.runs("service inspect shop_web --format json")).contains("from-secret,from-file,.",
                "/site/index.html");
        assertThat(osmia.runs("stack history shop")).contains("plugin:git@" + first);
        assertThat(osmia.runs("audit")).containsPattern("git@" + first + " .*CreateService");

        osmia.runs("git pause shop");
        git.commit("shop", "README", "text");
        assertThat(osmia.runs("git sync shop")).doesNotContain("service");
        git.commit("shop", "deploy/site/index.html", "two");
        assertThat(osmia.tries("git sync --plan shop").code()).isEqualTo(6);
        assertThat(osmia.runs("git sync shop")).contains("update service shop_web: task.container.secrets");

        osmia.runs("service update shop_web --env BY=hand");
        assertThat(osmia.runs("git ls")).containsPattern("(?m)paused +shop_web: env *$");
        osmia.runs("git sync shop");
        assertThat(osmia.runs("git ls")).doesNotContain("shop_web");

        git.commit("shop", "deploy/compose.yaml", project + "    cap_add: [SYS_ADMIN]");
        assertThat(osmia.tries("git sync shop").err()).contains("deploy/compose.yaml, line 7", "capabilities");
        osmia.awaits("problem ls", "git-commit-failed.*shop");
        git.commit("shop", "deploy/compose.yaml", project + "    stop_grace_period: $WORD");
        assertThat(osmia.tries("git sync shop").err()).contains("***").doesNotContain("from-secret");
        onlyOperatorsChangeItAndOtherTeamsDoNotSeeIt();
    }

    private void onlyOperatorsChangeItAndOtherTeamsDoNotSeeIt() throws IOException {
        osmia.runs("team create blog");
        for (String role : List.of("viewer", "deployer --team shop", "deployer --team blog")) {
            String name = role.replaceAll("\\W", "");
            osmia.runs("cluster certificate " + name + " " + dir.resolve(name) + " --role " + role);
            String as = " --host " + osmia.manager().remoteAddress() + " --certificates " + dir.resolve(name);
            assertThat(osmia.runs("git ls -q" + as).contains("shop")).as(role).isEqualTo(!role.contains("blog"));
            assertThat(osmia.tries("git resume shop" + as).err()).as(role).containsAnyOf("only operators",
                    "ask an operator");
        }
    }

    @Test
    void badCommitsAndOutagesReadNothingOutsideAndRemoveNothing() throws Exception {
        Path outside = Files.writeString(dir.resolve("outside"), "LEAK=yes\n");
        git.commit("bad", "ln -s " + outside + " link; ln -s " + dir + " folder; : >empty.yaml; mkdir module\n"
                + "git update-index --add --cacheinfo 160000," + "1".repeat(40) + ",module\n"
                + "head -c 3000000 /dev/zero >large");
        git.commit("bad", "compose.yaml", WEB + "  second: {extends: web}");
        osmia.runs("git add bad " + git.source("bad") + " --prune --paused");
        osmia.runs("git sync bad");
        String history = osmia.runs("stack history bad --format json");

        refuses(WEB + "    env_file: link", "line 5", "not followed");
        refuses(WEB + "    env_file: " + outside, "line 5", "outside of the repository");
        refuses(WEB + "    volumes: ['./folder/outside:/x:ro']", "line 5", "not followed");
        refuses(WEB + "    volumes: ['../..:/x:ro']", "line 5", "outside of the repository");
        refuses(WEB + "    volumes: ['./absent:/x:ro']", "line 5", "missing or empty");
        refuses(WEB + "    configs: [x]\nconfigs: {x: {file: " + outside + "}}", "outside of the repository");
        refuses(WEB + "    configs: [x]\nconfigs: {x: {file: large}}", "larger than 2 MiB");
        refuses(WEB + "include: [../compose.yaml]", "outside of the repository");
        refuses(WEB + "include: [module/compose.yaml]", "not followed");
        refuses(WEB + "include: [empty.yaml]", "empty.yaml");
        refuses("", "compose.yaml");
        git.commit("bad", "rm compose.yaml");
        assertThat(osmia.tries("git sync bad").err()).contains("there is no compose.yaml");
        git.sh("git -C bad update-ref -d refs/heads/main");
        assertThat(osmia.tries("git sync bad").err()).contains("has no branch main");
        git.down = true;
        String outage = osmia.tries("git sync bad").err();
        git.down = false;
        assertThat(outage).contains("503", "no service for ***");
        assertThat(osmia.runs("stack history bad --format json")).isEqualTo(history);

        git.commit("bad", "compose.yaml", WEB);
        assertThat(osmia.runs("git sync bad")).contains("remove service bad_second");
    }

    @Test
    @LongTest
    void aLostOverrideOrEnvFileRemovesNothing() throws Exception {
        git.commit("lost", "compose.yaml", WEB + "  extra: {extends: web, profiles: [more]}");
        git.commit("lost", "compose.override.yaml", WEB.replace("web:", "second:"));
        String whole = git.commit("lost", ".env", "COMPOSE_PROFILES=more");
        osmia.runs("git add lost " + git.source("lost") + " --prune --paused");
        osmia.runs("git sync lost");
        for (String loss : List.of("rm .env", ": > .env", "rm compose.override.yaml")) {
            git.commit("lost", "git checkout -q " + whole + " .; " + loss);
            assertThat(osmia.tries("git sync lost").err())
                    .contains(loss.replaceAll(".* ", "") + " is missing or empty");
        }
        assertThat(osmia.runs("service ls")).contains("lost_extra", "lost_second");
        osmia.runs("service rm lost_second");
        osmia.runs("git sync lost");
        git.commit("lost", "compose.yaml", WEB);
        assertThat(osmia.runs("git sync lost")).contains("remove service lost_extra");
    }

    @Test
    @LongTest
    void aCommitWaitsForTheRegistryAndItsImageIsThenPinned() throws Exception {
        try (PrivateRegistry registry = PrivateRegistry.withPassword(dir.resolve("registry"))) {
            String digest = registry.images().push("app", new byte[0], "1");
            String auth =
                    new RegistryAuth(PrivateRegistry.USER, PrivateRegistry.PASSWORD, "").encode(registry.address());
            RegistriesGrpc.newBlockingStub(osmia.manager().channel())
                    .login(LoginRequest.newBuilder().setRegistry(registry.address()).setRegistryAuth(auth).build());
            git.commit("late", "compose.yaml", WEB.replace("localhost/web", registry.address() + "/app"));
            osmia.runs("git add late " + git.source("late") + " --paused");
            registry.hold();
            String outage = osmia.tries("git sync late").err();
            registry.release();
            assertThat(outage).contains("waits for the digest").doesNotContain("is refused");
            assertThat(osmia.runs("git sync late")).contains("create service late_web");
            assertThat(osmia.runs("service inspect late_web")).contains(digest);

            osmia.runs("service create --name loose --replicas 0 --no-resolve-image " + registry.address() + "/app");
            assertThat(osmia.tries("image outdated").err()).contains("loose has no digest").doesNotContain("_web");
        }
    }

    private void refuses(String file, String... texts) throws Exception {
        git.commit("bad", "compose.yaml", file);
        assertThat(osmia.tries("git sync bad").err()).as(file).contains("is refused").contains(texts);
    }

    @Test
    void aUrlIsHttpsOrSshAndHasNoToken() {
        for (String url : List.of(dir.toString(), "file://" + dir, "http://127.0.0.1/x",
                "https://" + GitServer.TOKEN + "@127.0.0.1/x")) {
            assertThat(osmia.tries("git add --paused x " + url).err()).contains("write the URL like")
                    .doesNotContain(GitServer.TOKEN);
        }
    }

    @Test
    void sshAcceptsOnlyThePinnedHostKey() throws Exception {
        git.commit("ssh", "stack.yml", WEB);
        String add = "git add ssh " + git.serveBySsh("ssh") + " --file stack.yml --secret key --host-key";
        osmia.runs("secret create key " + git.file("user"));

        assertThat(osmia.tries(add, Files.readString(git.file("user.pub"))).err()).contains("the server's key differs");
        osmia.runs("git rm ssh");
        assertThat(osmia.runs(add, Files.readString(git.file("host.pub")))).contains("create service ssh_web");
    }
}
