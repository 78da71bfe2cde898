package io.osmia.settings;

import io.osmia.model.AgeKey;
import io.osmia.model.ImageReference;
import io.osmia.wire.swarmkit.ClusterSpec;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * How managers back up the cluster, read from its labels.
 *
 * @param times null if no backups are scheduled
 * @param recipients the administrators' public keys
 * @param folder gets a copy from the leader; may be empty
 * @param restic name of the secret with restic's variables; may be empty
 * @param image has the restic that saves and restores volumes; empty for that of the machines
 */
public record BackupSettings(@Nullable DueTimes times, int keep, List<AgeKey> recipients, String folder,
        String restic, String image) {

    public static final String SCHEDULE = "osmia.backup.schedule";
    public static final String KEEP = "osmia.backup.keep";
    public static final String AGE = "osmia.backup.age";
    public static final String FOLDER = "osmia.backup.folder";
    public static final String RESTIC = "osmia.backup.restic";
    public static final String IMAGE = "osmia.backup.image";

    /** A cluster with this label writes no backup, sends no alert and orders no certificate. */
    public static final String REHEARSAL = "osmia.rehearsal";

    /** The labels that are set. */
    public static Map<String, String> labels(ClusterSpec spec) {
        Map<String, String> labels = new TreeMap<>(spec.getAnnotations().getLabelsMap());
        labels.keySet().retainAll(Set.of(SCHEDULE, KEEP, AGE, FOLDER, RESTIC, IMAGE));
        return labels;
    }

    /** @throws IllegalArgumentException with a text for users */
    public static BackupSettings of(ClusterSpec spec) {
        String schedule = spec.getAnnotations().getLabelsOrDefault(SCHEDULE, "");
        BackupSettings settings = new BackupSettings(
                schedule.equals("off") ? null
                        : read(spec, SCHEDULE, "@daily", text -> Schedule.dueTimes(text, ZoneOffset.UTC)),
                read(spec, KEEP, "7",
                        text -> Integer.parseInt(matching(text, "[1-9][0-9]{0,2}", "a number from 1 to 999"))),
                read(spec, AGE, "",
                        text -> text.isEmpty() ? List.of()
                                : Stream.of(text.split(",", -1)).map(AgeKey::recipient).toList()),
                read(spec, FOLDER, "", text -> matching(text, "|/\\P{Cntrl}*", "an absolute path")),
                read(spec, RESTIC, "", text -> matching(text, "[\\w.-]*", "the name of a secret")),
                read(spec, IMAGE, "", BackupSettings::taggedImage));
        if (settings.copies() && settings.recipients.isEmpty() && !spec.getEncryptionConfig().getAutoLockManagers()) {
            throw new IllegalArgumentException("copies of backups need a key that is stored outside of the managers;"
                    + " give --backup-age with a public key of age-keygen, or --autolock");
        }
        return settings;
    }

    public boolean copies() {
        return !folder.isEmpty() || !restic.isEmpty();
    }

    private static <T> T read(ClusterSpec spec, String key, String otherwise, Function<String, T> parser) {
        try {
            return parser.apply(spec.getAnnotations().getLabelsOrDefault(key, otherwise));
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(key + ": " + e.getMessage(), e);
        }
    }

    /** An engine pulls all tags for a name without one. */
    private static String taggedImage(String text) {
        if (!text.isEmpty()
                && ImageReference.parse(text).filter(image -> !(image.tag() + image.digest()).isEmpty()).isEmpty()) {
            throw new IllegalArgumentException("give an image with a tag, such as restic/restic:0.18.0");
        }
        return text;
    }

    private static String matching(String text, String pattern, String expected) {
        if (!text.matches(pattern)) {
            throw new IllegalArgumentException("give " + expected);
        }
        return text;
    }
}
