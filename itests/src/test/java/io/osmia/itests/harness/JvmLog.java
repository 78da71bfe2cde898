package io.osmia.itests.harness;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/**
 * Appends the log of all nodes in this JVM to a file, until it is closed. The nodes share their loggers and some threads, so the
 * name at the start of a line is only a hint.
 */
public final class JvmLog extends Handler {

    /** The threads of a node inherit it from the thread that launches the node. */
    static final ThreadLocal<String> NODE = new InheritableThreadLocal<>();

    /** Strong references, because otherwise the loggers and their levels would be garbage collected. */
    private static final Logger OSMIA = Logger.getLogger("io.osmia");
    private static final Logger RATIS = Logger.getLogger("org.apache.ratis");

    private final PrintStream out;

    JvmLog(Path file) throws IOException {
        // A stream of java.io, because a channel would close when a node's thread is interrupted.
        this.out = new PrintStream(new FileOutputStream(file.toFile(), true), true, StandardCharsets.UTF_8);
        quiet();
        OSMIA.addHandler(this);
    }

    /** Leaves only warnings on the console, and nothing of Ratis, which logs each message to a stopped node. */
    public static void quiet() {
        OSMIA.setLevel(Level.INFO);
        RATIS.setLevel(Level.OFF);
        for (Handler console : Logger.getLogger("").getHandlers()) {
            console.setLevel(Level.WARNING);
        }
    }

    @Override
    public void publish(LogRecord record) {
        write(record.getInstant() + " " + NODE.get() + " " + record.getLevel() + " " + record.getMessage()
                + (record.getThrown() == null ? "" : ": " + record.getThrown()));
    }

    void write(String line) {
        out.println(line);
    }

    @Override
    public void flush() {}

    @Override
    public void close() {
        OSMIA.removeHandler(this);
        out.close();
    }
}
