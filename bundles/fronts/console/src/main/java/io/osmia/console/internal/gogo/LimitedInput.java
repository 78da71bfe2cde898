package io.osmia.console.internal.gogo;

import io.osmia.shell.process.ExitCode;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.atomic.AtomicLong;

/** Limits the input between two commands, because a line is held in memory until it is complete. */
final class LimitedInput extends FilterInputStream {

    /** In bytes. */
    static final int LONGEST_LINE = 64 << 10;

    private final AtomicLong count;

    /** @param count of the bytes that were read; the console resets it with each line that it runs */
    LimitedInput(InputStream in, AtomicLong count) {
        super(in);
        this.count = count;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        int read = super.read(into, offset, length);
        if (count.addAndGet(Math.max(0, read)) > LONGEST_LINE) {
            throw new LineRefusal(ExitCode.USAGE, "the line is longer than " + LONGEST_LINE + " bytes; shorten it");
        }
        return read;
    }
}
