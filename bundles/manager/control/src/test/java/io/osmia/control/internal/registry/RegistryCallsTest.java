package io.osmia.control.internal.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import io.grpc.Context;
import io.osmia.control.RefusedException;
import io.osmia.control.internal.TestCluster;
import io.osmia.engines.PrivateRegistry;
import io.osmia.model.ExecutorClaims;
import io.osmia.model.RegistryAuth;
import io.osmia.store.By;
import io.osmia.store.RecordKind;
import io.osmia.store.Table;
import io.osmia.transport.Caller;
import io.osmia.wire.ClientRole;
import io.osmia.wire.osmia.ImageVersion;
import io.osmia.wire.osmia.LoginRequest;
import io.osmia.wire.osmia.PushedImage;
import io.osmia.wire.osmia.ResolveImageRequest;
import io.osmia.wire.osmia.ResolveImageResponse;
import io.osmia.wire.swarmkit.GetSecretRequest;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rules 1.7.7 and 1.7.9, with a real registry. */
class RegistryCallsTest {

    private static final RegistryClient CLIENT = new RegistryClient(Set.of(), List.of(), Duration.ofMinutes(1));

    private final TestCluster cluster = new TestCluster();
    private final RegistryCalls calls = new RegistryCalls(cluster.access(), CLIENT, true);
    private PrivateRegistry registry;
    private String digest;

    @BeforeEach
    void start(@TempDir Path dir) throws IOException {
        registry = PrivateRegistry.withPassword(dir);
        digest = registry.images().push("app", new byte[0], "1");
    }

    @AfterEach
    void stop() {
        cluster.close();
        if (registry != null) {
            registry.close();
        }
    }

    private String auth(String password) {
        return new RegistryAuth(PrivateRegistry.USER, password, "").encode(registry.address());
    }

    private LoginRequest.Builder login(String password) {
        return LoginRequest.newBuilder().setRegistry(registry.address()).setRegistryAuth(auth(password));
    }

    private ResolveImageRequest request(String auth) {
        return ResolveImageRequest.newBuilder().setImage(registry.address() + "/app").setRegistryAuth(auth).build();
    }

    private static void refused(ThrowingCallable call, String text) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(RefusedException.class, e -> assertThat(e.refusal().text()).contains(text));
    }

    @Test
    void aLoginIsOneSecretThatTheNextLoginReplaces() throws IOException {
        assertThat(calls.resolve(request("")).getProblem()).contains("without credentials", "osmia registry login");
        String id = calls.login(login(PrivateRegistry.PASSWORD).build()).getSecretId();
        assertThat(calls.resolve(request("e30=")).getDigest()).isEqualTo(digest);

        registry.changePassword();
        assertThat(calls.resolve(request("")).getProblem()).contains("with these credentials");
        assertThat(calls.resolve(request(auth(PrivateRegistry.NEXT_PASSWORD))).getDigest()).isEqualTo(digest);
        assertThat(calls.login(login(PrivateRegistry.NEXT_PASSWORD).build()).getSecretId()).isEqualTo(id);
        assertThat(calls.resolve(request("")).getDigest()).isEqualTo(digest);

        assertThat(cluster.api.getSecret(GetSecretRequest.newBuilder().setSecretId(id).build()).getSecret().getSpec())
                .matches(spec -> spec.getData().isEmpty())
                .matches(spec -> spec.getAnnotations().getName().equals("registry/" + registry.address()));
    }

    @Test
    void wrongCredentialsAreNotStored() {
        refused(() -> calls.login(login("wrong").build()), "check the user name and the password");
        refused(() -> calls.login(login("").setSkipVerification(true).build()), "need a password");
        refused(() -> calls.login(login("x").setRegistryAuth("?").build()), "need a password");
        refused(() -> calls.login(login("x".repeat(40_000)).setSkipVerification(true).build()), "at most");
        refused(() -> calls.login(login("x").setRegistry(registry.address() + "/app").build()), "is not a registry");
        assertThat(cluster.store.view().find(Table.SECRETS, By.ALL)).isEmpty();

        calls.login(login("wrong").setSkipVerification(true).build());
        assertThat(cluster.store.view().find(Table.SECRETS, By.ALL)).hasSize(1);
    }

    @Test
    void noRegistryIsAskedWhenThatIsOffOrAnExecutorNamesTheImage() {
        ResolveImageResponse nothing = ResolveImageResponse.getDefaultInstance();
        assertThat(new RegistryCalls(cluster.access(), CLIENT, false).resolve(request(""))).isEqualTo(nothing);

        Node.Builder node = Node.newBuilder().setId("n1");
        node.getDescriptionBuilder().getEngineBuilder().putAllLabels(
                new ExecutorClaims("wasm", true, Set.of(registry.address() + "/app"), Set.of(), false).labels());
        cluster.put(Table.NODES, node.build());
        assertThat(calls.resolve(request(""))).isEqualTo(nothing);
    }

    @Test
    void aPushedVersionReplacesNoDigestWhileTheRegistryFails() {
        String name = registry.address() + "/app:latest";
        String version = "0123456789ab";
        cluster.store.update(TestCluster.TERM, tx -> {
            RecordKind.PUSHED_IMAGES.put(tx, name, PushedImage.newBuilder().addKeptVersions(version)
                    .setVersion(ImageVersion.newBuilder().setContentDigest(version)).build());
            return true;
        });
        assertThat(calls.resolve(request("")))
                .isEqualTo(ResolveImageResponse.newBuilder().setPushedImage(name + "-pushed-" + version).build());
        assertThat(calls.resolve(request("").toBuilder().setDigestOnly(true).build()).getProblem()).isNotEmpty();

        ServiceSpec.Builder spec = TestCluster.spec("app");
        spec.getTaskBuilder().getContainerBuilder().setImage(name + "@" + digest);
        cluster.put(Table.SERVICES, Service.newBuilder().setId("s1").setSpec(spec).build());

        ResolveImageResponse answer = calls.resolve(request(""));
        assertThat(answer.getPushedImage()).isEmpty();
        assertThat(answer.getProblem()).contains("without credentials");
    }

    @Test
    void aDeployerResolvesImagesOnlyWithItsOwnCredentials() {
        calls.login(login(PrivateRegistry.PASSWORD).build());
        Caller deployer = new Caller("ci", ClientRole.DEPLOYER.inCertificate(List.of("shop")), "", "", false);

        Context.current().withValue(Caller.KEY, deployer).run(() -> {
            assertThat(calls.resolve(request("")).getProblem()).contains("without credentials");
            assertThat(calls.resolve(request(auth(PrivateRegistry.PASSWORD))).getDigest()).isEqualTo(digest);
        });
    }
}
