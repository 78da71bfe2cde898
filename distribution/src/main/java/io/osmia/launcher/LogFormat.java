package io.osmia.launcher;

import io.osmia.text.Terminal;
import io.osmia.text.VisibleText;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.SimpleFormatter;
import java.util.regex.Pattern;

/**
 * Writes each record as one line, even if its text contains line breaks from users: otherwise a service's command could
 * imitate lines of the log. The lines of a stack trace are indented.
 */
final class LogFormat extends SimpleFormatter {

    /** A line that is neither indented nor names a cause: it belongs to the message of an exception. */
    private static final Pattern BEGINS_A_LINE = Pattern.compile("\\n(?!\\t|Caused by: |$)");

    /** As wide as the time. */
    private static final String INDENT = " ".repeat(9);

    private final boolean atTerminal;

    /** @param atTerminal whether records are short, and go on in indented lines where they are too long */
    LogFormat(boolean atTerminal) {
        this.atTerminal = atTerminal;
    }

    @Override
    public String formatMessage(LogRecord record) {
        return VisibleText.line(super.formatMessage(record));
    }

    @Override
    public String format(LogRecord record) {
        String text = super.format(record);
        // The exception begins on the second line.
        int first = text.indexOf('\n') + 1;
        return Journal.lines(record.getLevel(), (atTerminal ? brief(record) : text.substring(0, first))
                + BEGINS_A_LINE.matcher(VisibleText.lines(text.substring(first))).replaceAll("\n\t"));
    }

    /** Date, level and logger would take the whole width of a terminal. */
    private String brief(LogRecord record) {
        String level = record.getLevel().equals(Level.INFO) ? "" : record.getLevel().getName() + " ";
        String text = Terminal.fold(level + formatMessage(record), Terminal.USUAL_WIDTH - INDENT.length());
        return "%tT %s\n".formatted(record.getMillis(), text.replace("\n", "\n" + INDENT));
    }
}
