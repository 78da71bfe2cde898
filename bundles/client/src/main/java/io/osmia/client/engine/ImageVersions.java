package io.osmia.client.engine;

import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonParser;
import io.osmia.model.Sha256;
import io.osmia.wire.engine.GoJson;
import io.osmia.wire.osmia.ImageVersion;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.HexFormat;
import java.util.List;

/** Compares images by their inspections. */
final class ImageVersions {

    /** The members of an image's configuration. Engines differ in the empty ones that they show. */
    private static final List<String> SETTINGS =
            List.of("Cmd", "Entrypoint", "Env", "ExposedPorts", "Healthcheck", "Labels",
                    "OnBuild", "Shell", "StopSignal", "User", "Volumes", "WorkingDir");

    private static final int SHORTEST_DIGEST = 12;

    private ImageVersions() {}

    static ImageVersion of(JsonElement inspection) {
        return ImageVersion.newBuilder()
                .setId(GoJson.text(inspection, "Id"))
                .setCreated(created(inspection).toString())
                .setContentDigest(contentDigest(inspection, layers(inspection)))
                .setArchitecture(GoJson.text(inspection, "Architecture"))
                .addAllLayers(layers(inspection))
                .setSize(GoJson.number(inspection, "Size"))
                .build();
    }

    static boolean isSame(ImageVersion one, ImageVersion other) {
        return one.getId().equals(other.getId()) || (one.getCreated().equals(other.getCreated())
                && one.getContentDigest().equals(other.getContentDigest()));
    }

    /** Podman's inspection lacks some settings, such as the health check. A tag that begins the content digest vouches for them. */
    static boolean isSameByTag(String name, ImageVersion copy, ImageVersion original) {
        String tag = name.substring(name.lastIndexOf(':') + 1);
        return tag.length() >= SHORTEST_DIGEST && original.getContentDigest().startsWith(tag)
                && copy.getCreated().equals(original.getCreated());
    }

    /** Whether this file of an archive is the configuration of the image. It has the digests of the layers, which engines check. */
    static boolean isConfiguration(byte[] file, ImageVersion image) {
        if (image.getId().endsWith(hex(file))) {
            return true;
        }
        JsonElement config = JsonParser.parseString(new String(file, StandardCharsets.UTF_8));
        return contentDigest(config, GoJson.texts(GoJson.member(config, "rootfs"), "diff_ids"))
                .equals(image.getContentDigest());
    }

    static List<String> layers(JsonElement inspection) {
        return GoJson.texts(GoJson.member(inspection, "RootFS"), "Layers");
    }

    private static String contentDigest(JsonElement image, List<String> layers) {
        JsonElement config = GoJson.member(image, "Config");
        List<Object> content = List.of(GoJson.text(image, "Architecture"), layers,
                SETTINGS.stream().map(key -> GoJson.member(config, key))
                        .map(value -> value.toString().matches("\"\"|\\[]|\\{}") ? JsonNull.INSTANCE : value).toList());
        return hex(content.toString().getBytes(StandardCharsets.UTF_8));
    }

    private static String hex(byte[] content) {
        return HexFormat.of().formatHex(Sha256.of(content));
    }

    /** Engines write the time with different zones and numbers of digits. */
    static Instant created(JsonElement inspection) {
        try {
            return OffsetDateTime.parse(GoJson.text(inspection, "Created")).toInstant();
        } catch (DateTimeParseException absent) {
            return Instant.MIN;
        }
    }
}
