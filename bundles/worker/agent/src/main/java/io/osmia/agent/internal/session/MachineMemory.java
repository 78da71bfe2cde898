package io.osmia.agent.internal.session;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Size of the machine's memory. */
public final class MachineMemory {

    private static final Logger LOG = LoggerFactory.getLogger(MachineMemory.class);
    private static final Path INFO = Path.of("/proc/meminfo");
    private static final String TOTAL = "MemTotal:";

    private MachineMemory() {}

    /** The total memory in bytes; 0 when unknown. */
    public static long total() {
        try {
            return total(Files.readAllLines(INFO));
        } catch (IOException e) {
            LOG.warn("the size of the memory cannot be read from {}: {}", INFO, e.toString());
            return 0;
        }
    }

    static long total(List<String> meminfo) {
        for (String line : meminfo) {
            if (line.startsWith(TOTAL)) {
                String[] parts = line.substring(TOTAL.length()).trim().split(" +");
                return Long.parseLong(parts[0]) * 1024;
            }
        }
        return 0;
    }
}
