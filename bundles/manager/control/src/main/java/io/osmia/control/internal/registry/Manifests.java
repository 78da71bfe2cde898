package io.osmia.control.internal.registry;

import com.google.common.hash.Hashing;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import io.osmia.model.ImageReference;
import io.osmia.wire.osmia.ImagePlatform;
import io.osmia.wire.osmia.ImageSettings;
import io.osmia.wire.osmia.ResolveImageResponse;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Gets the digest and the platforms of an image from its manifest, in the formats of OCI and of Docker. */
final class Manifests {

    private static final String TYPES = String.join(", ",
            "application/vnd.oci.image.index.v1+json",
            "application/vnd.oci.image.manifest.v1+json",
            "application/vnd.docker.distribution.manifest.list.v2+json",
            "application/vnd.docker.distribution.manifest.v2+json");

    private static final Pattern DIGEST = Pattern.compile("[a-z0-9]+:[a-f0-9]{32,128}");

    private Manifests() {}

    /** Docker Hub counts each GET of a manifest as a pull, but no HEAD. */
    static boolean hasDigest(RegistrySession registry, ImageReference image, String digest) throws RegistryException {
        return registry.digest(path(image), TYPES).equals(digest);
    }

    static String digest(RegistrySession registry, ImageReference image) throws RegistryException {
        String told = registry.digest(path(image), TYPES);
        return DIGEST.matcher(told).matches() ? told : resolve(registry, image).getDigest();
    }

    /** The configuration of the first image of an index stands for all. */
    private static JsonObject firstConfiguration(RegistrySession registry, ImageReference image)
            throws RegistryException {
        String subject = "the manifest of " + image;
        JsonObject manifest = Json.object(registry.get(path(image), TYPES), subject);
        if (manifest.get("manifests") instanceof JsonArray index && !index.isEmpty()
                && index.get(0) instanceof JsonObject first && DIGEST.matcher(Json.text(first, "digest")).matches()) {
            manifest = Json.object(registry.get(image.path() + "/manifests/" + Json.text(first, "digest"), TYPES),
                    subject);
        }
        return configuration(registry, image, manifest);
    }

    static ImageSettings settings(RegistrySession registry, ImageReference image) throws RegistryException {
        JsonObject config = Json.object(firstConfiguration(registry, image), "config");
        return ImageSettings.newBuilder().addAllVolumes(Json.object(config, "Volumes").keySet())
                .setHealthCheck(Json.object(config, "Healthcheck").has("Test")).build();
    }

    /** When the image was built, in seconds since 1970; 0 if it does not say. */
    static long created(RegistrySession registry, ImageReference image) throws RegistryException {
        try {
            return Math.max(0,
                    Instant.parse(Json.text(firstConfiguration(registry, image), "created")).getEpochSecond());
        } catch (DateTimeParseException absent) {
            return 0;
        }
    }

    private static String path(ImageReference image) {
        return image.path() + "/manifests/"
                + (!image.digest().isEmpty() ? image.digest() : image.tag().isEmpty() ? "latest" : image.tag());
    }

    static ResolveImageResponse resolve(RegistrySession registry, ImageReference image) throws RegistryException {
        boolean pinned = !image.digest().isEmpty();
        byte[] document = registry.get(path(image), TYPES);
        JsonObject manifest = Json.object(document, "the manifest of " + image);
        // The digest of a manifest of schema 1 is not the hash of the document.
        if (!Json.text(manifest, "schemaVersion").equals("2")) {
            throw new RegistryException("the manifest of " + image + " does not have schema version 2");
        }
        String digest = pinned ? image.digest() : "sha256:" + Hashing.sha256().hashBytes(document);
        List<Entry> entries = manifest.get("manifests") instanceof JsonArray index
                ? entries(index)
                : List.of(new Entry(configuration(registry, image, manifest), digest));
        List<Entry> images = entries.stream().filter(Entry::isImage).toList();
        return ResolveImageResponse.newBuilder()
                .setDigest(digest)
                .setMediaType(Json.text(manifest, "mediaType"))
                .setSize(document.length)
                .addAllPlatforms(images.stream().map(entry -> platform(entry.platform())).distinct().toList())
                .putAllPlatformDigests(images.stream().sorted(Comparator.comparing(Entry::digest)).collect(Collectors
                        .groupingBy(Entry::platformName, Collectors.mapping(Entry::digest, Collectors.joining(",")))))
                .build();
    }

    /** The manifest for one platform. */
    private record Entry(JsonObject platform, String digest) {

        /** Attestations are in an index as images for the system "unknown". */
        boolean isImage() {
            return !List.of("", "unknown").contains(Json.text(platform, "os"));
        }

        String platformName() {
            return Json.text(platform, "os") + "/" + Json.text(platform, "architecture");
        }
    }

    private static List<Entry> entries(JsonArray index) {
        return index.asList().stream().filter(JsonElement::isJsonObject).map(JsonElement::getAsJsonObject)
                .map(entry -> new Entry(Json.object(entry, "platform"), Json.text(entry, "digest"))).toList();
    }

    /** The manifest of a single image has its platform in a separate document. */
    private static JsonObject configuration(RegistrySession registry, ImageReference image, JsonObject manifest)
            throws RegistryException {
        String digest = Json.text(Json.object(manifest, "config"), "digest");
        if (!DIGEST.matcher(digest).matches()) {
            throw new RegistryException("the manifest of " + image + " is invalid: it has no valid config digest");
        }
        return Json.object(registry.get(image.path() + "/blobs/" + digest, "*/*"), "the configuration of " + image);
    }

    /** Nodes report 32-bit ARM by many names, such as armv7l. So it stands for any architecture, as with Docker. */
    private static ImagePlatform platform(JsonObject described) {
        String architecture = Json.text(described, "architecture");
        return ImagePlatform.newBuilder()
                .setOs(Json.text(described, "os"))
                .setArchitecture(architecture.equals("arm") ? "" : architecture)
                .build();
    }
}
