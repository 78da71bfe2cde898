package io.osmia.executor.podman.internal;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds the health check of an image. The OCI format has no such field, so Podman's API leaves it out for these images. Docker writes it
 * into their configuration all the same, and Podman keeps that file unchanged in its store on this machine.
 */
final class ImageHealthChecks {

    private static final Logger LOG = LoggerFactory.getLogger(ImageHealthChecks.class);

    private final PodmanInfo info;

    ImageHealthChecks(PodmanInfo info) {
        this.info = info;
    }

    /** @param image Podman's inspection */
    JsonObject of(String name, JsonObject image) throws UnavailableException, InterruptedException {
        JsonObject reported = Json.object(image, "Healthcheck");
        if (!reported.isEmpty() || !Json.text(image, "ManifestType").contains(".oci.")) {
            return reported;
        }
        String id = Json.text(image, "Id");
        Path file = store().resolve(id)
                .resolve(
                        "=" + Base64.getEncoder().encodeToString(("sha256:" + id).getBytes(StandardCharsets.US_ASCII)));
        try {
            if (Json.parse(Files.readString(file)).orElse(null) instanceof JsonObject configuration) {
                return Json.object(Json.object(configuration, "config"), "Healthcheck");
            }
            throw new IOException(file + " is not JSON");
        } catch (IOException e) {
            LOG.warn(
                    "podman: if image {} has a HEALTHCHECK, it does not run; give the service a health check, or let the node read"
                            + " Podman's store: {}",
                    name, e.toString());
            return reported;
        }
    }

    private Path store() throws UnavailableException, InterruptedException {
        JsonObject storage = Json.object(info.get(), "store");
        return Path.of(Json.text(storage, "graphRoot"), Json.text(storage, "graphDriverName") + "-images");
    }
}
