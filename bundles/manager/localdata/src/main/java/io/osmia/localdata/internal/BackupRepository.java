package io.osmia.localdata.internal;

import static io.osmia.localdata.internal.VolumeNodes.order;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import io.osmia.control.Refusal;
import io.osmia.control.RefusedException;
import io.osmia.model.ImageReference;
import io.osmia.model.RegistryAuth;
import io.osmia.settings.NamedVolumes;
import io.osmia.store.BackupTarget;
import io.osmia.store.By;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.transport.ResticProcess;
import io.osmia.wire.Times;
import io.osmia.wire.engine.GoJson;
import io.osmia.wire.osmia.VolumeBackup;
import io.osmia.wire.osmia.VolumeOrder;
import io.osmia.wire.osmia.VolumeOrder.Action;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The backups of volumes in the cluster's restic repository. A snapshot has one volume; its host is the name of the slot, so
 * another cluster finds it too. A broken-off backup can leave snapshots with missing or changing files, so a backup counts only
 * after the leader has added a snapshot without a volume, its end marker.
 */
final class BackupRepository {

    private static final Logger LOG = LoggerFactory.getLogger(BackupRepository.class);
    private static final String TAG = "osmia-volume";
    private static final String VOLUME = "volume=";
    private static final String BACKUP = "backup=";
    private static final String END_MARKER = "";
    private static final Duration SHORT_RUN = Duration.ofMinutes(2);
    private static final Duration LONG_RUN = Duration.ofHours(1);

    private interface Call {
        String on(ResticProcess restic) throws IOException, InterruptedException;
    }

    private final Map<String, String> environment;
    private final String image;
    private final String registryAuth;

    private BackupRepository(Map<String, String> environment, View view) {
        this.environment = environment;
        this.image = BackupTarget.image(view);
        this.registryAuth = ImageReference.parse(image).stream()
                .flatMap(name -> view.find(Table.SECRETS, By.name(RegistryAuth.secretName(name.domain()))).stream())
                .map(login -> login.getSpec().getData().toStringUtf8()).findFirst().orElse("");
    }

    static BackupRepository of(View view) {
        try {
            return Optional.of(BackupTarget.restic(view)).filter(found -> !found.isEmpty())
                    .map(found -> new BackupRepository(found, view))
                    .orElseThrow(() -> Refusal.precondition("the cluster has no repository for backups; name one with"
                            + " 'osmia cluster update --backup-restic SECRET'").exception());
        } catch (IllegalArgumentException e) {
            throw Refusal.precondition(String.valueOf(e.getMessage())).exception();
        }
    }

    void prepare() {
        onLeader(SHORT_RUN, restic -> {
            restic.prepare();
            return "";
        });
    }

    /** Finds a missing program or connection, and waits for a locked repository, before the task is stopped. */
    VolumeOrder.Builder open(String volume) {
        return withRestic(order(Action.RESTIC, volume, "cat", "config"));
    }

    VolumeOrder.Builder save(String slot, String volume, String id) {
        return withRestic(order(Action.RESTIC, volume, backupArguments(slot, volume, id, NamedVolumes.FOLDER)));
    }

    void markComplete(String slot, String id) {
        onLeader(LONG_RUN, restic -> restic.run(backupArguments(slot, END_MARKER, id, "/dev/null")));
    }

    private static String[] backupArguments(String slot, String volume, String id, String path) {
        return new String[] {"backup", "--quiet", "--host", slot, "--tag",
            String.join(",", TAG, VOLUME + volume, BACKUP + id), path};
    }

    VolumeOrder.Builder withRestic(VolumeOrder.Builder order) {
        return order.putAllEnvironment(environment).setImage(image).setRegistryAuth(registryAuth);
    }

    /** Keeps this many complete backups of the slot, among them the named one, which need not look newest after a clock was set back. */
    void trim(String slot, int keep, String id) {
        try {
            List<VolumeBackup> others = all().reversed().stream()
                    .filter(backup -> backup.getSlot().equals(slot) && !backup.getId().equals(id)).toList();
            List<String> snapshots = Stream.concat(others.stream().filter(BackupRepository::isComplete).skip(keep - 1L),
                    others.stream().filter(backup -> !isComplete(backup)))
                    .flatMap(backup -> backup.getSnapshotsMap().values().stream()).toList();
            if (!snapshots.isEmpty()) {
                onLeader(LONG_RUN, restic -> {
                    restic.forget(snapshots);
                    return "";
                });
            }
        } catch (RefusedException e) {
            LOG.warn("old backups of {} stay until its next backup: {}", slot, e.getMessage());
        }
    }

    /** The complete backups, the oldest first. */
    List<VolumeBackup> list() {
        return all().stream().filter(BackupRepository::isComplete)
                .map(backup -> backup.toBuilder().removeSnapshots(END_MARKER).build()).toList();
    }

    private static boolean isComplete(VolumeBackup backup) {
        return backup.containsSnapshots(END_MARKER);
    }

    private List<VolumeBackup> all() {
        String json = onLeader(SHORT_RUN, restic -> restic.run("snapshots", "--no-lock", "--json", "--tag", TAG));
        Map<String, VolumeBackup.Builder> backups = new HashMap<>();
        for (JsonElement snapshot : JsonParser.parseString(json) instanceof JsonArray found ? found : new JsonArray()) {
            VolumeBackup.Builder backup =
                    backups.computeIfAbsent(tag(snapshot, BACKUP), id -> VolumeBackup.newBuilder().setId(id))
                            .setSlot(GoJson.text(snapshot, "hostname"))
                            .putSnapshots(tag(snapshot, VOLUME), GoJson.text(snapshot, "id"));
            if (tag(snapshot, VOLUME).equals(END_MARKER)) { // the clocks of workers do not affect the order
                backup.setTime(Times.of(Instant.parse(GoJson.text(snapshot, "time"))));
            }
        }
        return backups.values().stream().map(VolumeBackup.Builder::build)
                .sorted(Comparator.comparing(backup -> Times.of(backup.getTime()))).toList();
    }

    private String onLeader(Duration timeLimit, Call call) {
        try {
            return call.on(new ResticProcess(environment, Path.of("/"), timeLimit));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw Refusal.precondition("the call was interrupted").exception();
        } catch (IOException e) {
            throw Refusal.precondition("on the leader: " + e.getMessage()).exception();
        }
    }

    private static String tag(JsonElement snapshot, String prefix) {
        return GoJson.texts(snapshot, "tags").stream().filter(tag -> tag.startsWith(prefix)).findFirst()
                .orElse(prefix).substring(prefix.length());
    }
}
