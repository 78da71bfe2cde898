package io.osmia.docker.api.containers;

import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/** The output of a container on its way to a client. Follows the borders of its frames, so that an error can be added. */
final class ProgramOutput extends FilterOutputStream {

    private static final int HEADER = 8;

    /** The stream whose frame Docker's clients report as an error of the daemon. */
    private static final byte SYSTEM_ERROR = 3;

    private final boolean multiplexed;
    /** The beginning of a header, which is held back until it is whole. */
    private final ByteBuffer header = ByteBuffer.allocate(HEADER);
    /** Bytes that the current frame still lacks. */
    private long missing;

    ProgramOutput(OutputStream client, boolean multiplexed) {
        super(client);
        this.multiplexed = multiplexed;
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        int held = header.position();
        byte[] earlier = header.array().clone();
        for (int done = 0; multiplexed && done < length;) {
            int count = (int) Math.min(length - done, missing > 0 ? missing : header.remaining());
            if (missing > 0) {
                missing -= count;
            } else if (!header.put(bytes, offset + done, count).hasRemaining()) {
                missing = Integer.toUnsignedLong(header.clear().getInt(Integer.BYTES));
            }
            done += count;
        }
        if (length > header.position()) {
            if (held > 0) {
                out.write(earlier, 0, held);
            }
            out.write(bytes, offset, length - header.position());
        }
    }

    /** Ends the output with an error. A frame that was cut short is filled with spaces. */
    void fail(String message) throws IOException {
        byte[] text = (multiplexed ? message : "\r\n" + message + "\r\n").getBytes(StandardCharsets.UTF_8);
        if (multiplexed) {
            for (; missing > 0; missing--) {
                out.write(missing == 1 ? '\n' : ' ');
            }
            out.write(ByteBuffer.allocate(HEADER).put(0, SYSTEM_ERROR).putInt(Integer.BYTES, text.length).array());
        }
        out.write(text);
    }
}
