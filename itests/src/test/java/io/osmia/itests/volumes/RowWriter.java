package io.osmia.itests.volumes;

import static io.osmia.itests.network.HostCluster.await;
import static org.assertj.core.api.Assertions.assertThat;
import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import io.osmia.engines.PrivateEngine;
import io.osmia.wire.engine.GoJson;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Inserts rows into each PostgreSQL that runs on the engines, whether a cluster knows it or not, and notes the confirmed ones. */
final class RowWriter implements AutoCloseable {

    private static final String INSERTS = "insert into rows values (gen_random_uuid()) returning id \\watch 0.05\n";

    private final Path log;
    private final Map<String, Process> clients = new ConcurrentHashMap<>();
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final Future<?> connecting;

    /** @param log gets the confirmed rows, after those of former writers */
    RowWriter(Path log, PrivateEngine... engines) throws IOException {
        this.log = Files.writeString(log, "", StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        connecting = thread.scheduleWithFixedDelay(() -> Stream.of(engines).forEach(this::connect), 0, 500,
                TimeUnit.MILLISECONDS);
    }

    /** The ids of the running containers. */
    static List<String> servers(PrivateEngine engine) throws IOException {
        return JsonParser.parseString(engine.get("/containers/json")).getAsJsonArray().asList().stream()
                .filter(container -> GoJson.text(container, "Command").contains("/start"))
                .map(container -> GoJson.text(container, "Id")).toList();
    }

    private void connect(PrivateEngine engine) {
        try {
            List<String> servers = servers(engine);
            assertThat(servers).as("servers on one volume").hasSizeLessThan(2);
            for (String id : servers) {
                if (!(clients.get(id) instanceof Process client && client.isAlive())) {
                    JsonElement container = JsonParser.parseString(engine.get("/containers/" + id + "/json"));
                    clients.put(id, psql(GoJson.number(GoJson.member(container, "State"), "Pid")));
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Process psql(long pid) throws IOException {
        return new ProcessBuilder("nsenter", "--mount", "--net", "--root", "--target", Long.toString(pid), "/bin/psql",
                "-qAtU", "postgres")
                .redirectInput(Files.writeString(log.resolveSibling("inserts"), INSERTS).toFile())
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .redirectError(ProcessBuilder.Redirect.DISCARD).start();
    }

    /** Waits for some new rows, and returns all confirmed ones. */
    List<String> more() throws IOException, InterruptedException, ExecutionException {
        int before = confirmed().size();
        await("the database takes rows", () -> connecting.isDone() || confirmed().size() > before + 5);
        if (connecting.isDone()) {
            connecting.get();
        }
        return confirmed();
    }

    private List<String> confirmed() throws IOException {
        return Files.readAllLines(log).stream().filter(line -> line.matches("[-0-9a-f]{36}")).toList();
    }

    @Override
    public void close() {
        thread.close();
        clients.values().forEach(Process::destroy);
    }
}
