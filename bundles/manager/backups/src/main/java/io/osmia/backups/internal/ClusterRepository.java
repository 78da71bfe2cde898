package io.osmia.backups.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import com.google.gson.JsonParser;
import com.google.protobuf.ByteString;
import io.osmia.model.Sha256;
import io.osmia.restic.ResticProcess;
import io.osmia.restic.ResticRepository;
import io.osmia.restic.ResticSnapshot;
import io.osmia.roles.Clock;
import io.osmia.store.BackupOrigin;
import io.osmia.store.Store;
import io.osmia.store.StoreException;
import io.osmia.wire.Times;
import io.osmia.wire.engine.GoJson;
import io.osmia.wire.osmia.BackupLedger;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs restic on the leader, and records the use of the repository in the store. */
record ClusterRepository(Store store, long term, Clock clock, Map<String, String> variables)
        implements ResticRepository {

    private static final Logger LOG = LoggerFactory.getLogger(ClusterRepository.class);
    private static final Duration SHORT_RUN = Duration.ofMinutes(2);
    private static final Duration LONG_RUN = Duration.ofHours(1);

    /** Less than a day, so that each daily backup finds it over. */
    private static final Duration BETWEEN_PRUNES = Duration.ofHours(20);

    /** A repository is created once at most: a second 'init' can overwrite its configuration. */
    @Override
    public void openForWriting() throws IOException, InterruptedException {
        if (BackupOrigin.isRehearsal(store.view())) {
            throw new IOException(REHEARSAL);
        }
        ByteString address =
                ByteString.copyFrom(Sha256.of(variables.getOrDefault("RESTIC_REPOSITORY", "").getBytes(UTF_8)));
        boolean first = !BackupOrigin.ledger(store.view()).getOpenedList().contains(address);
        restic(SHORT_RUN).prepare(first);
        if (first) {
            note(ledger -> ledger.addOpened(address));
        }
    }

    @Override
    public List<ResticSnapshot> snapshots() throws IOException, InterruptedException {
        return ResticSnapshot.list(restic(SHORT_RUN), clock.now());
    }

    @Override
    public long size(String snapshot) throws IOException, InterruptedException {
        String json =
                restic(LONG_RUN).executeCached("stats", "--quiet", "--no-lock", "--json", snapshot).require("stats");
        return GoJson.number(JsonParser.parseString(json), "total_size");
    }

    @Override
    public String run(String... arguments) throws IOException, InterruptedException {
        return restic(LONG_RUN).run(arguments);
    }

    @Override
    public <T> T read(Reader<T> reader, String... arguments) throws IOException, InterruptedException {
        return restic(LONG_RUN).read(reader, arguments);
    }

    @Override
    public void forget(List<String> snapshots) throws IOException, InterruptedException {
        if (snapshots.isEmpty()) {
            return;
        }
        restic(LONG_RUN).execute(Stream.concat(Stream.of("forget", "--quiet"), snapshots.stream()).toList())
                .require("forget");
        Instant now = clock.now();
        if (Times.of(BackupOrigin.ledger(store.view()).getPruned()).until(now).abs().compareTo(BETWEEN_PRUNES) > 0) {
            restic(LONG_RUN).executeCached("prune", "--quiet", "--max-repack-size", "2G").require("prune");
            note(ledger -> ledger.setPruned(Times.of(now)));
        }
    }

    private ResticProcess restic(Duration timeLimit) {
        return new ResticProcess(variables, Path.of("/"), timeLimit);
    }

    /** A full store must not prevent its own backup. */
    private void note(UnaryOperator<BackupLedger.Builder> change) {
        try {
            store.update(term, tx -> BackupOrigin.note(tx, change));
        } catch (StoreException e) {
            LOG.warn("backups: the cluster could not record that it uses the repository; the next backup"
                    + " tries again: {}", e.getMessage());
        }
    }

    @Override
    public String toString() {
        return "the cluster's repository"; // never show the credentials
    }
}
