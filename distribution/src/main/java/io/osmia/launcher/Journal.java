package io.osmia.launcher;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.logging.Level;

/** Gives lines their priority if standard error leads to systemd's journal, which otherwise stores all as "info". */
final class Journal {

    private static final boolean CONNECTED = isConnected();

    private Journal() {}

    /** A process can inherit the variable, and have another standard error. */
    private static boolean isConnected() {
        String stream = System.getenv("JOURNAL_STREAM");
        Path error = Path.of("/proc/self/fd/2");
        try {
            return stream != null && stream
                    .equals(Files.getAttribute(error, "unix:dev") + ":" + Files.getAttribute(error, "unix:ino"));
        } catch (IOException e) {
            return false;
        }
    }

    static String lines(Level level, String text) {
        return CONNECTED ? text.replaceAll("(?md)^", "<" + priority(level.intValue()) + ">") : text;
    }

    /** The numbers of syslog. */
    private static int priority(int level) {
        if (level >= Level.WARNING.intValue()) {
            return level >= Level.SEVERE.intValue() ? 3 : 4;
        }
        return level >= Level.INFO.intValue() ? 6 : 7;
    }
}
