package io.osmia.restic;

import com.google.gson.JsonArray;
import com.google.gson.JsonParser;
import io.osmia.wire.engine.GoJson;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;

/** A snapshot that a cluster has written into a repository of restic. It has one path, as restic lists it. */
public record ResticSnapshot(String id, String host, Instant time, List<String> tags, String path) {

    /** The tag of a copy of a cluster's state. Its next tag is the origin. */
    public static final String STATE = "osmia-cluster";
    /** The only file of such a copy. */
    public static final String STATE_FILE = "cluster.age";
    public static final String VOLUME = "osmia-volume";

    /** The tag of a snapshot that has its files at the listed path. Others have them in a top folder with the last name of that path. */
    public static final String ABSOLUTE = "absolute";
    /** The key of a tag with the true time of a snapshot that is dated back, so that it is not restic's {@code latest}. */
    public static final String ENDED = "ended";

    private static final Duration CLOCK_SKEW = Duration.ofHours(1);

    /** The oldest first. A time in the future comes from a wrong clock, and counts as oldest. Writes nothing. */
    public static List<ResticSnapshot> list(Restic restic, Instant now) throws IOException, InterruptedException {
        String json = restic.run("snapshots", "--no-lock", "--json", "--tag", STATE, "--tag", VOLUME);
        return (JsonParser.parseString(json) instanceof JsonArray found ? found : new JsonArray()).asList().stream()
                .map(one -> new ResticSnapshot(GoJson.text(one, "id"), GoJson.text(one, "hostname"),
                        Instant.parse(GoJson.text(one, "time")), GoJson.texts(one, "tags"),
                        String.join("", GoJson.texts(one, "paths"))).ended())
                .sorted(Comparator.comparing((ResticSnapshot one) -> one.time.isBefore(now.plus(CLOCK_SKEW)))
                        .thenComparing(ResticSnapshot::time))
                .toList();
    }

    private ResticSnapshot ended() {
        return value(ENDED).isEmpty() ? this : new ResticSnapshot(id, host, Instant.parse(value(ENDED)), tags, path);
    }

    /** The path of its files, for restic's commands. */
    public String root() {
        return tags.contains(ABSOLUTE) ? path : "/" + path.substring(path.lastIndexOf('/') + 1);
    }

    public boolean isState() {
        return tags.contains(STATE);
    }

    /** The id of the cluster that wrote the snapshot. Empty for a snapshot of a volume without that tag. */
    public String origin() {
        return isState() ? tags.stream().filter(tag -> !tag.equals(STATE)).findFirst().orElse("") : value("origin");
    }

    /** The value of the tag {@code KEY=VALUE}; empty if there is none. */
    public String value(String key) {
        return values(key).stream().findFirst().orElse("");
    }

    public List<String> values(String key) {
        return tags.stream().filter(tag -> tag.startsWith(key + "=")).map(tag -> tag.substring(key.length() + 1))
                .toList();
    }
}
