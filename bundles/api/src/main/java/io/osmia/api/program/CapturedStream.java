package io.osmia.api.program;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** The standard output or error of a program, up to a size. */
final class CapturedStream {

    private final String program;
    private final InputStream pipe;
    private final int mostBytes;
    private final boolean truncates;
    private final List<String> secrets;
    private final ByteArrayOutputStream kept = new ByteArrayOutputStream();

    CapturedStream(String program, InputStream pipe, int mostBytes, boolean truncates, List<String> secrets) {
        this.program = program;
        this.pipe = pipe;
        this.mostBytes = mostBytes;
        this.truncates = truncates;
        this.secrets = secrets;
    }

    /** Returns the number of bytes read. Does not block. */
    int readAvailable() throws IOException {
        byte[] bytes = pipe.readNBytes(pipe.available());
        int room = mostBytes - kept.size();
        if (bytes.length > room && !truncates) {
            throw new IOException(program + " prints more than " + mostBytes + " bytes");
        }
        kept.write(bytes, 0, Math.min(bytes.length, room));
        return bytes.length;
    }

    String text() {
        String text = Program.hide(kept.toString(StandardCharsets.UTF_8), secrets);
        if (!truncates || kept.size() < mostBytes) {
            return text;
        }
        // A truncated text may end with the start of a secret.
        int longest = secrets.stream().mapToInt(String::length).max().orElse(0);
        return text.substring(0, Math.max(0, text.length() - longest));
    }
}
