package io.osmia.control.internal.registry;

import com.google.common.cache.CacheBuilder;
import io.osmia.model.ImageReference;
import io.osmia.model.RegistryAuth;
import io.osmia.model.VersionTag;
import io.osmia.wire.osmia.ImageSettings;
import io.osmia.wire.osmia.NewerTags;
import io.osmia.wire.osmia.ResolveImageResponse;
import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Asks registries for digests, and checks credentials. Each call has its own connections and blocks for a limited time.
 *
 * @param plainHttp registries that may be used without TLS, beside those on loopback addresses
 * @param certificateFolders folders with a subfolder of CA certificates for each registry
 * @param timeout for all requests of one call together, or for each page of a list; a connection has to be established in a third of it
 * @param resolved the last answer for each image
 */
public record RegistryClient(Set<String> plainHttp, List<Path> certificateFolders, Duration timeout,
        Map<ImageReference, ResolveImageResponse> resolved) {

    public RegistryClient(Set<String> plainHttp, List<Path> certificateFolders, Duration timeout) {
        this(plainHttp, certificateFolders, timeout, CacheBuilder.newBuilder().maximumWeight(1 << 20)
                .weigher((ImageReference _, ResolveImageResponse answer) -> answer.getSerializedSize()).build()
                .asMap());
    }

    /** The digest and the platforms of an image. */
    public ResolveImageResponse resolve(ImageReference image, RegistryAuth auth) throws RegistryException {
        return ask(image, auth, session -> {
            if (resolved.get(image) instanceof ResolveImageResponse known
                    && Manifests.hasDigest(session, image, known.getDigest())) {
                return known;
            }
            ResolveImageResponse answer = Manifests.resolve(session, image);
            resolved.put(image, answer);
            return answer;
        });
    }

    /** As {@link #resolve}, with the settings of the image. */
    ResolveImageResponse describe(ImageReference image, RegistryAuth auth) throws RegistryException {
        ResolveImageResponse answer = resolve(image, auth);
        if (!answer.hasSettings()) {
            ImageReference pinned = new ImageReference(image.domain(), image.path(), "", answer.getDigest());
            answer = answer.toBuilder()
                    .setSettings(this.<ImageSettings>ask(image, auth, session -> Manifests.settings(session, pinned)))
                    .build();
            resolved.put(image, answer);
        }
        return answer;
    }

    /** The digest alone, without a pull if the registry allows that. */
    String digest(ImageReference image, RegistryAuth auth) throws RegistryException {
        return ask(image, auth, session -> Manifests.digest(session, image));
    }

    /** See {@link Manifests#created}. */
    long created(ImageReference image, RegistryAuth auth) throws RegistryException {
        return ask(image, auth, session -> Manifests.created(session, image));
    }

    NewerTags newerTags(ImageReference image, RegistryAuth auth) throws RegistryException {
        return VersionTag.parse(image.tag()).isEmpty() ? NewerTags.getDefaultInstance()
                : ask(image, auth, session -> TagLists.newer(session, image));
    }

    private interface Question<T> {
        T ask(RegistrySession session) throws RegistryException;
    }

    private <T> T ask(ImageReference image, RegistryAuth auth, Question<T> question) throws RegistryException {
        try (RegistryHttp http = http(image.domain())) {
            return question.ask(session(http, image.domain(), auth, "repository:" + image.path() + ":pull"));
        } catch (IllegalArgumentException e) {
            throw malformed(image.domain());
        }
    }

    /** Returns if the registry accepts the credentials. */
    public void verify(String registry, RegistryAuth auth) throws RegistryException {
        try (RegistryHttp http = http(registry)) {
            session(http, registry, auth, "").get("", "*/*");
        } catch (IllegalArgumentException e) {
            throw malformed(registry);
        }
    }

    private RegistryHttp http(String registry) throws RegistryException {
        return new RegistryHttp(RegistryTrust.of(certificateFolders, registry), timeout);
    }

    private RegistrySession session(RegistryHttp http, String registry, RegistryAuth auth, String scope)
            throws RegistryException {
        boolean plain = plainHttp.contains(registry) || isLoopback(registry);
        return RegistrySession.open(http, URI.create("https://" + ImageReference.host(registry)), plain, auth, scope);
    }

    /** Leaves out the text of the exception, which may quote a header with a token. */
    private static RegistryException malformed(String registry) {
        return new RegistryException(registry + " has an invalid address, or sends an invalid address or token");
    }

    private static boolean isLoopback(String registry) {
        String host = registry.replaceFirst(":[0-9]+$", "");
        try {
            return host.equals("localhost") || InetAddress.ofLiteral(host).isLoopbackAddress();
        } catch (IllegalArgumentException notAnAddress) {
            return false;
        }
    }
}
