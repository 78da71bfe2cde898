package io.osmia.wire.engine;

import com.google.common.primitives.Ints;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.util.Objects;

/** The minor versions of the Docker Engine API that an engine accepts. */
public record EngineVersions(int oldest, int newest) {

    /** The version that Osmia speaks to clients, and to engines if no client names one. */
    public static final int OWN = 44;

    /** For an engine that names no version. */
    private static final int USUAL = 41;

    /** The body of the engine's answer to {@code GET /version}. */
    public interface VersionRoute {
        String get() throws IOException;
    }

    /**
     * Only engines that are newer than Osmia's own version refuse old ones, which spares Podman's slow route.
     *
     * @param apiVersion the header {@code Api-Version} of a ping, such as {@code 1.44}; may be empty
     */
    public static EngineVersions of(String apiVersion, VersionRoute route) throws IOException {
        int newest = minor(apiVersion, USUAL);
        return new EngineVersions(
                newest <= OWN ? 0 : minor(GoJson.text(JsonParser.parseString(route.get()), "MinAPIVersion"), 0),
                newest);
    }

    private static int minor(String version, int otherwise) {
        return Objects.requireNonNullElse(Ints.tryParse(version.replaceFirst("^1\\.", "")), otherwise);
    }

    /** The prefix of a path with the nearest version that the engine accepts; 0 stands for {@link #OWN}. */
    public String prefix(int wanted) {
        return "/v1." + Math.max(oldest, Math.min(newest, wanted == 0 ? OWN : wanted));
    }
}
