package io.osmia.launcher;

import io.osmia.text.ErrorText;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;

/** Keeps the end of the log. */
final class LogTail extends Handler {

    private static final int MOST_CHARACTERS = 256 << 10;

    // guarded by this
    private final Deque<String> records = new ArrayDeque<>();
    private int characters;

    LogTail(Level least) {
        setLevel(least);
    }

    @Override
    public void publish(LogRecord record) {
        if (isLoggable(record)) {
            add(ErrorText.shortened(getFormatter().format(record)));
        }
    }

    private synchronized void add(String text) {
        records.add(text);
        characters += text.length();
        while (characters > MOST_CHARACTERS) {
            characters -= records.remove().length();
        }
    }

    synchronized String text() {
        return String.join("", records);
    }

    @Override
    public void flush() {}

    @Override
    public void close() {}
}
