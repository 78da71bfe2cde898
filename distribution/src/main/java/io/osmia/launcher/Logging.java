package io.osmia.launcher;

import io.osmia.text.Terminal;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.logging.ConsoleHandler;
import java.util.logging.Filter;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.Logger;

/** Writes the logs of all bundles to standard error, through java.util.logging as the backend of SLF4J. */
final class Logging {

    /** Format: time with offset, level, logger, text; then the stack trace of an exception, if there is one. */
    private static final String FORMAT = "%1$tFT%1$tT.%1$tL%1$tz %4$-7s %3$s: %5$s%6$s%n";

    /**
     * Levels for libraries that log too much. For example, gRPC logs a stack trace when a client sends a message that
     * is too large, and Docker's client two lines a second while the node's user may not open the engine's socket.
     */
    private static final Map<String, Level> QUIET = Map.of(
            "com.github.dockerjava", Level.WARNING,
            RatisWarnings.RATIS, Level.WARNING,
            "org.apache.felix", Level.WARNING,
            "org.apache.sshd", Level.WARNING,
            "org.bouncycastle", Level.WARNING,
            "io.grpc", Level.WARNING,
            "io.grpc.netty.NettyServerStream", Level.SEVERE,
            "io.netty", Level.WARNING);

    /** LogManager only has weak references to loggers; without this set their levels would be lost. */
    private static final Set<Logger> KEPT = new HashSet<>();

    /** These print the bytes of each call, or the arguments of each program, at the level debug. */
    private static final List<String> NEVER_DEBUG = List.of("io.grpc.netty.NettyServerHandler",
            "io.grpc.netty.NettyClientHandler", "java.lang.ProcessBuilder");

    /** For a report, which users pass on. */
    static final LogTail TAIL = new LogTail(Level.INFO);
    static final LogTail TAIL_WITH_DEBUG = new LogTail(Level.FINE);

    private Logging() {}

    static void configure(String level) {
        System.setProperty("java.util.logging.SimpleFormatter.format", FORMAT);

        Handler handler = new ConsoleHandler();
        handler.setLevel(Level.ALL);
        handler.setFormatter(new LogFormat(Terminal.isStandardError()));
        Logger root = Logger.getLogger("");
        for (Handler former : root.getHandlers()) {
            root.removeHandler(former);
        }
        root.addHandler(handler);
        for (LogTail tail : List.of(TAIL, TAIL_WITH_DEBUG)) {
            tail.setFormatter(new LogFormat(false));
            tail.setFilter(new RatisWarnings());
            root.addHandler(tail);
        }
        Filter warnings = new RatisWarnings();
        handler.setFilter(record -> root.isLoggable(Level.FINE) || warnings.isLoggable(record));
        setLevel(level);
    }

    static synchronized void setLevel(String level) {
        Level least = switch (level) {
            case "error" -> Level.SEVERE;
            case "warn" -> Level.WARNING;
            case "debug" -> Level.FINE;
            default -> Level.INFO;
        };
        Logger.getLogger("").setLevel(least);
        QUIET.forEach((name, quiet) -> {
            Logger logger = Logger.getLogger(name);
            boolean debug = least == Level.FINE;
            logger.setLevel(debug || least.intValue() > quiet.intValue() ? least : quiet);
            KEPT.add(logger);
        });
        for (String name : NEVER_DEBUG) {
            Logger logger = Logger.getLogger(name);
            logger.setLevel(least == Level.FINE ? Level.INFO : null);
            KEPT.add(logger);
        }
    }

    /** Turns logging off, also for threads that still run. */
    static void end() {
        for (Handler handler : Logger.getLogger("").getHandlers()) {
            handler.setLevel(Level.OFF);
            handler.flush(); // waits for a record that is being written
        }
    }
}
