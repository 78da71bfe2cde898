package io.osmia.agent.internal.hosting;

import io.osmia.wire.osmia.LocalData;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps a node on the engine that has its volumes, whatever is installed later (rule 4.9.10). Thread-safe. */
public final class EngineMemory {

    private static final Logger LOG = LoggerFactory.getLogger(EngineMemory.class);

    private final Path file;
    private final String configured;
    private final TaskHost host;
    private String remembered; // guarded by this

    private EngineMemory(Path file, String configured, TaskHost host) throws IOException {
        this.file = file;
        this.configured = configured;
        this.host = host;
        this.remembered = Files.exists(file) ? Files.readString(file).trim() : "";
    }

    /** @param configured the node's setting, which has precedence; empty if it has none */
    public static void attach(Path file, String configured, TaskHost host) throws IOException {
        EngineMemory memory = new EngineMemory(file, configured, host);
        memory.apply();
        host.data().onEngineInUse(memory::remember);
    }

    private synchronized void apply() {
        host.choice().containersBy(configured.isEmpty() ? remembered : configured);
        if (configured.isEmpty() && !remembered.isEmpty()) {
            LOG.info("containers run with {}, which has this node's volumes; --executor chooses another engine",
                    remembered);
        }
    }

    /** A trial of another engine changes nothing while slots still have data in the remembered one. */
    private synchronized void remember(LocalData copy) {
        String kind = copy.getEngine();
        if (remembered.isEmpty() || (copy.getSoleEngine() && !kind.equals(remembered))) {
            try {
                Files.writeString(file, kind + "\n");
                remembered = kind;
                apply();
            } catch (IOException e) {
                LOG.debug("{} is written after the next report of the volumes: {}", file, e.toString());
            }
        }
    }
}
