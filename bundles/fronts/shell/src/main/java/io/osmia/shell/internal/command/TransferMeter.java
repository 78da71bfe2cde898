package io.osmia.shell.internal.command;

import io.osmia.shell.internal.text.AtTerminal;
import io.osmia.text.VisibleText;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;

/** Shows at a terminal how far a long transfer has come. A short one prints nothing. For one thread. */
public final class TransferMeter {

    public static final Duration INTERVAL = Duration.ofSeconds(5);

    private final NodeConnection session;
    private final String subject;
    private Instant due;
    private long shown;

    public TransferMeter(NodeConnection session, String subject) {
        this.session = session;
        this.subject = subject;
        this.due = session.now().plus(INTERVAL);
    }

    /** @param total 0 if it is unknown */
    public static String amount(long bytes, long total) {
        return mebibytes(bytes) + (total == 0 ? "" : " of " + mebibytes(total)) + " MiB";
    }

    private static String mebibytes(long bytes) {
        return String.format(Locale.ROOT, "%.1f", bytes / (double) (1 << 20));
    }

    /** @param total 0 if it is unknown */
    public void show(long bytes, long total) {
        if (bytes > 0 && bytes != shown && AtTerminal.is(session.err()) && !session.now().isBefore(due)) {
            shown = bytes;
            due = session.now().plus(INTERVAL);
            session.err().println(VisibleText.line(subject + ": " + amount(bytes, total) + " copied"));
            session.err().flush();
        }
    }
}
