package io.osmia.shell;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.model.RegistryAuth;
import io.osmia.wire.osmia.ImagePlatform;
import io.osmia.wire.osmia.ResolveImageResponse;
import io.osmia.wire.swarmkit.Platform;
import io.osmia.wire.swarmkit.TaskSpec;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Digests and credentials of the images of services (rule 10.3.5). */
class ImageFlagsTest {

    private static final String FIRST = "sha256:" + "1".repeat(64);
    private static final String SECOND = "sha256:" + "2".repeat(64);

    private Cli cli;

    @BeforeEach
    void startNode() throws IOException {
        cli = new Cli();
        cli.environment.put("DOCKER_CONFIG", cli.folder().toString());
        Files.writeString(cli.folder().resolve("config.json"), """
                {"auths": {"one.example": {"auth": "YW5uYTpodW50ZXIy"}}}""");
        registryHas(FIRST, "amd64");
    }

    @AfterEach
    void close() throws Exception {
        cli.close();
    }

    private void registryHas(String digest, String architecture) {
        cli.manager.registries.image = ResolveImageResponse.newBuilder()
                .setDigest(digest)
                .addPlatforms(ImagePlatform.newBuilder().setOs("linux").setArchitecture(architecture))
                .build();
    }

    private TaskSpec after(String line) {
        cli.prints("created\n", line.split(" "));
        return spec();
    }

    private TaskSpec spec() {
        return cli.control.services.getLast().getSpec().getTask();
    }

    private static String auth(TaskSpec spec) {
        return spec.getContainer().getPullOptions().getRegistryAuth();
    }

    @Test
    void onlyACommandThatNamesAnImageMovesTheDigest() {
        assertThat(after("service create --name web --image app").getContainer().getImage())
                .isEqualTo("app:latest@" + FIRST);

        registryHas(SECOND, "arm64");
        assertThat(after("service update web --force").getContainer().getImage()).isEqualTo("app:latest@" + FIRST);
        assertThat(after("service update web --image app:latest").getContainer().getImage())
                .isEqualTo("app:latest@" + SECOND);
        assertThat(spec().getPlacement().getPlatformsList()).extracting(Platform::getArchitecture)
                .containsExactly("arm64");
        assertThat(cli.refusal(1, "service", "update", "web", "--image", "app")).isEqualTo("no changes detected");

        assertThat(after("service update web --image app@" + FIRST).getContainer().getImage())
                .isEqualTo("app@" + FIRST);
        assertThat(after("service update web --image app --no-resolve-image").getContainer().getImage())
                .isEqualTo("app");
        assertThat(spec().getPlacement().getPlatformsList()).isEmpty();
    }

    @Test
    void listsShowAndFindTheImageWithoutItsDigest() {
        after("service create --name web --image app");
        assertThat(cli.run("service", "ls", "--filter", "image=app").out()).containsPattern("web +app:latest +0/1");
        assertThat(cli.run("service", "inspect", "web").out()).contains("app:latest@" + FIRST);
    }

    @Test
    void anImageThatCannotBeResolvedIsAWarning() {
        cli.manager.registries.image = ResolveImageResponse.newBuilder().setProblem("it is down").build();
        Cli.Result result = cli.run("service", "create", "--name", "web", "--image", "app");
        assertThat(result.code()).isZero();
        assertThat(result.err()).startsWith("osmia: warning: image app could not be resolved: it is down; each node");
        assertThat(spec().getContainer().getImage()).isEqualTo("app");
    }

    @Test
    void aManagerWithoutTheCallGetsTheImageAsItIsWritten() {
        cli.manager.registries.image = null;
        assertThat(after("service create --name web --image app").getContainer().getImage()).isEqualTo("app");
    }

    @Test
    void hostProcessesHaveNoRegistry() {
        after("service create --name a --image osmia/host --with-registry-auth");
        assertThat(cli.manager.registries.resolved).isEmpty();
    }

    @Test
    void anImageThatNoRegistryHasIsPinnedToItsPushedVersion() {
        for (String name : List.of("app", "localhost/app")) {
            String pushed = name + ":latest-pushed-0123456789ab";
            cli.manager.registries.image = ResolveImageResponse.newBuilder().setPushedImage(pushed).build();
            assertThat(
                    after("service create --name web" + name.length() + " --image " + name).getContainer().getImage())
                    .isEqualTo(pushed);
        }
    }

    @Test
    void credentialsStayUntilTheyAreRemovedOrTheRegistryChanges() {
        String auth = auth(after("service create --name web --image one.example/app --with-registry-auth"));
        assertThat(RegistryAuth.decode(auth)).contains(new RegistryAuth("anna", "hunter2", ""));
        assertThat(auth(after("service update web --image one.example/app:2"))).isEqualTo(auth);
        assertThat(cli.manager.registries.resolved).hasSize(2)
                .allMatch(request -> request.getRegistryAuth().equals(auth));

        assertThat(auth(after("service update web --without-registry-auth"))).isEmpty();
        assertThat(auth(after("service update web --with-registry-auth"))).isEqualTo(auth);

        assertThat(auth(after("service update web --image two.example/app"))).isEmpty();
        assertThat(cli.manager.registries.resolved.getLast().getRegistryAuth()).isEmpty();
        assertThat(cli.run("service", "update", "web", "--force", "--with-registry-auth").err())
                .contains("have no credentials for two.example");
    }
}
