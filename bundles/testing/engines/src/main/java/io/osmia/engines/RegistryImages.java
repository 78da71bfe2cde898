package io.osmia.engines;

import static java.nio.charset.StandardCharsets.UTF_8;
import com.google.common.hash.Hashing;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.StringJoiner;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;

/** Writes images into the data folder of a {@link PrivateRegistry}, with the same result as a push. */
public record RegistryImages(Path data) {

    private static final String MANIFEST = "application/vnd.docker.distribution.manifest.v2+json";
    private static final String INDEX = "application/vnd.oci.image.index.v1+json";

    /**
     * Adds an image for this machine with the variable {@code VERSION}, and moves the tag {@code latest} to it.
     *
     * @param layer tar archive of its files
     * @return its digest
     */
    public String push(String repository, byte[] layer, String version) throws IOException {
        return tag(repository, manifest(repository, layer, version, "linux", architecture()));
    }

    /** The same for an image with a {@code VOLUME}, which was built later than those with smaller versions. */
    public String push(String repository, byte[] layer, int version, String volume) throws IOException {
        return tag(repository, manifest(repository, layer, """
            {"created": "%s", "os": "linux", "architecture": "%s",
             "config": {"Env": ["PATH=/bin", "VERSION=%d"], "Volumes": {"%s": {}}},
             "rootfs": {"type": "layers", "diff_ids": ["%s"]}}"""
                .formatted(Instant.EPOCH.plusSeconds(version), architecture(), version, volume, digest(layer))
                .getBytes(UTF_8)));
    }

    /** Name of this machine's architecture in images. */
    public static String architecture() {
        return System.getProperty("os.arch").replace("aarch64", "arm64");
    }

    /** The same with an index of empty images, for platforms such as {@code linux/arm64}. */
    public String pushIndex(String repository, String... platforms) throws IOException {
        return pushIndex(repository, new byte[0],
                Stream.of(platforms).map(platform -> platform + "=").toArray(String[]::new));
    }

    /** The same for images with files, each given by its platform and its version: {@code linux/arm64=2}. */
    public String pushIndex(String repository, byte[] layer, String... images) throws IOException {
        StringJoiner entries = new StringJoiner(",");
        for (String image : images) {
            String[] parts = image.split("[/=]", 3);
            byte[] manifest = manifest(repository, layer, parts[2], parts[0], parts[1]);
            entries.add("{%s, \"platform\": {\"os\": \"%s\", \"architecture\": \"%s\"}}".formatted(
                    descriptor(MANIFEST, manifest, blob(repository, "_manifests/revisions", manifest)), parts[0],
                    parts[1]));
        }
        return tag(repository, """
                {"schemaVersion": 2, "mediaType": "%s", "manifests": [%s]}""".formatted(INDEX, entries)
                .getBytes(UTF_8));
    }

    private byte[] manifest(String repository, byte[] layer, String version, String os, String architecture)
            throws IOException {
        byte[] config = """
                {"created": "2026-01-01T00:00:00Z",
                 "os": "%s", "architecture": "%s", "config": {"Env": ["PATH=/bin", "VERSION=%s"]},
                 "rootfs": {"type": "layers", "diff_ids": ["%s"]}}"""
                .formatted(os, architecture, version, digest(layer)).getBytes(UTF_8);
        return manifest(repository, layer, config);
    }

    private byte[] manifest(String repository, byte[] layer, byte[] config) throws IOException {
        ByteArrayOutputStream zipped = new ByteArrayOutputStream();
        try (OutputStream out = new GZIPOutputStream(zipped)) {
            out.write(layer);
        }
        return """
                {"schemaVersion": 2, "mediaType": "%s", "config": {%s}, "layers": [{%s}]}""".formatted(
                MANIFEST,
                part(repository, "application/vnd.docker.container.image.v1+json", config),
                part(repository, "application/vnd.docker.image.rootfs.diff.tar.gzip", zipped.toByteArray()))
                .getBytes(UTF_8);
    }

    private String part(String repository, String type, byte[] content) throws IOException {
        return descriptor(type, content, blob(repository, "_layers", content));
    }

    private static String descriptor(String type, byte[] content, String digest) {
        return "\"mediaType\": \"%s\", \"size\": %d, \"digest\": \"%s\"".formatted(type, content.length, digest);
    }

    private String tag(String repository, byte[] manifest) throws IOException {
        return tag(repository, "latest", blob(repository, "_manifests/revisions", manifest));
    }

    /** Gives an image of the repository a further tag, and returns its digest. */
    public String tag(String repository, String tag, String digest) throws IOException {
        write("repositories/" + repository + "/_manifests/tags/" + tag + "/current/link", digest.getBytes(UTF_8));
        return digest;
    }

    /** Stores the content, and links it into a folder of the repository. */
    private String blob(String repository, String links, byte[] content) throws IOException {
        String digest = digest(content);
        String hex = digest.substring("sha256:".length());
        write("blobs/sha256/" + hex.substring(0, 2) + "/" + hex + "/data", content);
        write("repositories/" + repository + "/" + links + "/sha256/" + hex + "/link", digest.getBytes(UTF_8));
        return digest;
    }

    private static String digest(byte[] content) {
        return "sha256:" + Hashing.sha256().hashBytes(content);
    }

    private void write(String path, byte[] content) throws IOException {
        Path file = data.resolve("docker/registry/v2").resolve(path);
        Files.createDirectories(file.getParent());
        Files.write(file, content);
    }
}
