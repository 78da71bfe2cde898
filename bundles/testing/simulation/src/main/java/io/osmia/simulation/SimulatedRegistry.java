package io.osmia.simulation;

import io.osmia.control.UnaryService;
import io.osmia.wire.osmia.RegistriesGrpc;
import io.osmia.wire.osmia.ResolveImageRequest;
import io.osmia.wire.osmia.ResolveImageResponse;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/** Has a tag for each {@link Release}, and a moving tag for each database. Clients ask it from several threads, but never during a push. */
final class SimulatedRegistry extends UnaryService {
    static final String MOVING_TAG = "stable";

    private final Map<String, Release> newest = new TreeMap<>();
    private final BiConsumer<String, Release> pulled;

    /** @param pulled told when the manifest of a moving tag is read, with which its deployment begins */
    SimulatedRegistry(BiConsumer<String, Release> pulled) {
        super(RegistriesGrpc.getServiceDescriptor());
        this.pulled = pulled;
        serve(RegistriesGrpc.getResolveImageMethod(),
                request -> ResolveImageResponse.newBuilder().setDigest(resolve(request).digest()).build());
    }

    void push(String repository, Release release) {
        newest.put(repository, release);
    }

    private Release resolve(ResolveImageRequest request) {
        if (request.getImage().contains("@")) {
            return Release.parse(request.getImage());
        }
        String[] parts = request.getImage().split(":", 2);
        if (!parts[1].equals(MOVING_TAG)) {
            return Release.parse(parts[1]);
        }
        Release release = newest.getOrDefault(parts[0], Release.FIRST);
        if (!request.getDigestOnly()) {
            pulled.accept(parts[0], release);
        }
        return release;
    }
}
