package io.osmia.addon.images;

import static java.nio.charset.StandardCharsets.UTF_8;
import io.osmia.client.OsmiaClient;
import io.osmia.wire.osmia.RegistriesGrpc;
import io.osmia.wire.osmia.ResolveImageRequest;
import io.osmia.wire.osmia.ResolveImageResponse;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;

/**
 * The image of a service that follows a tag.
 *
 * @param digest the one that the service runs
 */
record PinnedImage(Tag tag, String digest) {

    /** @param auth the service's own credentials; empty for those of the cluster */
    record Tag(String name, String auth) {

        /** Wrong credentials of one service must not hide the answer from others. */
        String key() {
            return UUID.nameUUIDFromBytes((name + " " + auth).getBytes(UTF_8)).toString();
        }

        Tag withVersion(String version) {
            return new Tag(name.substring(0, name.lastIndexOf(':') + 1) + version, auth);
        }

        /** Longer than the leader reads a list of tags. */
        private static final Duration LIST_TIMEOUT = Duration.ofMinutes(5);

        ResolveImageResponse resolve(OsmiaClient client, String suffix, ResolveImageRequest.Builder request) {
            return client.retry(() -> RegistriesGrpc.newBlockingStub(client.channel())
                    .withDeadlineAfter(request.getNewerTagsOnly() ? LIST_TIMEOUT : OsmiaClient.CALL_TIMEOUT)
                    .resolveImage(request.setImage(name + suffix).setRegistryAuth(auth).build()));
        }
    }

    /** Empty for an image without a digest, which may be a local one, and for a digest that the author has chosen. */
    static Optional<PinnedImage> of(ServiceSpec spec) {
        ContainerSpec container = spec.getTask().getContainer();
        String[] parts = container.getImage().split("@", 2);
        String inStackFile = spec.getAnnotations().getLabelsOrDefault("com.docker.stack.image", "");
        boolean tagged = parts[0].lastIndexOf(':') > parts[0].lastIndexOf('/');
        if (parts.length < 2 || inStackFile.contains("@") || !(tagged || inStackFile.equals(parts[0]))) {
            return Optional.empty();
        }
        Tag tag = new Tag(tagged ? parts[0] : parts[0] + ":latest", container.getPullOptions().getRegistryAuth());
        return Optional.of(new PinnedImage(tag, parts[1]));
    }
}
