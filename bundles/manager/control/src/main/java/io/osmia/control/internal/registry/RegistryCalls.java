package io.osmia.control.internal.registry;

import com.google.protobuf.ByteString;
import io.osmia.control.Refusal;
import io.osmia.control.calls.StoreAccess;
import io.osmia.model.ExecutorClaims;
import io.osmia.model.ImageReference;
import io.osmia.model.RegistryAuth;
import io.osmia.model.PushedTag;
import io.osmia.store.By;
import io.osmia.store.RecordKind;
import io.osmia.store.Table;
import io.osmia.store.Tx;
import io.osmia.store.View;
import io.osmia.wire.osmia.LoginRequest;
import io.osmia.wire.osmia.LoginResponse;
import io.osmia.wire.osmia.PushedImage;
import io.osmia.wire.osmia.ResolveImageRequest;
import io.osmia.wire.osmia.ResolveImageResponse;
import io.osmia.wire.swarmkit.Annotations;
import io.osmia.wire.swarmkit.Secret;
import io.osmia.wire.swarmkit.SecretSpec;
import java.util.Optional;

/** Calls about registries (rules 1.7.7 and 1.7.9). */
public final class RegistryCalls {

    /** Each task for a node carries the credentials. The tokens of cloud providers have a few thousand characters. */
    private static final int LONGEST_AUTH = 32 << 10;

    private final StoreAccess store;
    private final RegistryClient client;
    private final boolean resolves;

    /** @param resolves whether registries are asked for digests */
    public RegistryCalls(StoreAccess store, RegistryClient client, boolean resolves) {
        this.store = store;
        this.client = client;
        this.resolves = resolves;
    }

    public ResolveImageResponse resolve(ResolveImageRequest request) {
        ImageReference image = ImageReference.parse(request.getImage()).orElseThrow(
                () -> Refusal.invalid("'" + request.getImage() + "' is not a valid repository/tag").exception());
        ResolveImageResponse answer = askRegistry(image, request);
        if (!answer.getDigest().isEmpty() || request.getDigestOnly() || request.getCreatedOnly()
                || request.getNewerTagsOnly()) {
            return answer;
        }
        String name = ImageReference.localName(request.getImage());
        PushedImage pushed = RecordKind.PUSHED_IMAGES.get(store.view(), name);
        String version = PushedTag.version(pushed.getVersion().getContentDigest());
        // An outage of the registry must not replace a digest by an earlier push.
        return pushed.getKeptVersionsList().contains(version) && (answer.getProblem().isEmpty() || !runsByDigest(name))
                ? ResolveImageResponse.newBuilder().setPushedImage(PushedTag.of(request.getImage(), version)).build()
                : answer;
    }

    private boolean runsByDigest(String localName) {
        return store.view().find(Table.SERVICES, By.ALL).stream()
                .map(service -> service.getSpec().getTask().getContainer().getImage())
                .anyMatch(image -> image.contains("@")
                        && ImageReference.localName(image.substring(0, image.indexOf('@'))).equals(localName));
    }

    private ResolveImageResponse askRegistry(ImageReference image, ResolveImageRequest request) {
        if (!resolves || !image.hasRegistry() || hasOwnExecutor(image)) {
            return ResolveImageResponse.getDefaultInstance();
        }
        // The view of a deployer lacks the cluster's logins.
        String auth = RegistryAuth.isAbsent(request.getRegistryAuth())
                ? secret(store.view(), image.domain()).map(secret -> secret.getSpec().getData().toStringUtf8())
                        .orElse("")
                : request.getRegistryAuth();
        try {
            RegistryAuth credentials = RegistryAuth.decode(auth).orElse(RegistryAuth.NONE);
            if (request.getNewerTagsOnly()) {
                return ResolveImageResponse.newBuilder().setNewerTags(client.newerTags(image, credentials)).build();
            }
            if (request.getDigestOnly()) {
                return ResolveImageResponse.newBuilder().setDigest(client.digest(image, credentials)).build();
            }
            if (request.getCreatedOnly()) {
                return ResolveImageResponse.newBuilder().setCreated(client.created(image, credentials)).build();
            }
            return request.getWithSettings() ? client.describe(image, credentials) : client.resolve(image, credentials);
        } catch (RegistryException e) {
            String advice = e.denied() ? " (see 'osmia registry login' and --with-registry-auth)" : "";
            return ResolveImageResponse.newBuilder().setProblem(e.getMessage() + advice).setMissing(e.missing())
                    .setUnavailable(!e.missing() && !e.denied()).build();
        }
    }

    private boolean hasOwnExecutor(ImageReference image) {
        return store.view().find(Table.NODES, By.ALL).stream()
                .anyMatch(node -> ExecutorClaims.isClaimed(node.getDescription().getEngine(), image));
    }

    public LoginResponse login(LoginRequest request) {
        String registry = ImageReference.registry(request.getRegistry()).orElseThrow(() -> Refusal.invalid(
                "'" + request.getRegistry() + "' is not a registry; write it as docker.io or registry.example:5000")
                .exception());
        RegistryAuth auth = Optional.of(request.getRegistryAuth())
                .filter(encoded -> encoded.length() <= LONGEST_AUTH)
                .flatMap(RegistryAuth::decode)
                .filter(given -> !given.password().isEmpty() || !given.identityToken().isEmpty())
                .orElseThrow(() -> Refusal.invalid("the credentials for " + registry
                        + " need a password or an identity token, and at most " + LONGEST_AUTH + " bytes in base64")
                        .exception());
        if (!request.getSkipVerification()) {
            verify(registry, auth);
        }
        Secret stored = store.write(tx -> keep(tx, registry, auth));
        return LoginResponse.newBuilder().setSecretId(stored.getId()).build();
    }

    private void verify(String registry, RegistryAuth auth) {
        try {
            client.verify(registry, auth);
        } catch (RegistryException e) {
            throw Refusal.precondition("login to " + registry + " failed: " + e.getMessage() + (e.denied()
                    ? "; check the user name and the password"
                    : "; if only the workers can reach it, use --no-verify")).exception();
        }
    }

    private Secret keep(Tx tx, String registry, RegistryAuth auth) {
        ByteString data = ByteString.copyFromUtf8(auth.encode(registry));
        Optional<Secret> former = secret(tx, registry);
        if (former.isPresent()) {
            Secret.Builder changed = former.get().toBuilder();
            changed.getSpecBuilder().setData(data);
            return tx.update(Table.SECRETS, changed.build());
        }
        return tx.create(Table.SECRETS, Secret.newBuilder()
                .setId(store.ids().next())
                .setSpec(SecretSpec.newBuilder()
                        .setAnnotations(Annotations.newBuilder().setName(RegistryAuth.secretName(registry)))
                        .setData(data))
                .build());
    }

    private static Optional<Secret> secret(View view, String registry) {
        return view.find(Table.SECRETS, By.name(RegistryAuth.secretName(registry))).stream().findFirst();
    }
}
