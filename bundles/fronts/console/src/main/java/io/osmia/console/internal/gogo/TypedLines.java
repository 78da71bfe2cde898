package io.osmia.console.internal.gogo;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;

/**
 * Standard input of commands at a terminal. JLine's terminal has no canonical mode, so this class provides it: input is passed
 * on line by line, Backspace erases a character, and Ctrl-D passes on an unfinished line or, without one, ends the input.
 */
final class TypedLines extends InputStream {

    private static final int CTRL_D = 4;
    private static final int DELETE = 0x7f;

    private final InputStream keys;
    private ByteArrayInputStream line = new ByteArrayInputStream(new byte[0]);

    TypedLines(InputStream keys) {
        this.keys = keys;
    }

    @Override
    public int read() throws IOException {
        return currentLine().read();
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        return length == 0 ? 0 : currentLine().read(into, offset, length);
    }

    private ByteArrayInputStream currentLine() throws IOException {
        if (line.available() == 0) {
            line = new ByteArrayInputStream(nextLine());
        }
        return line;
    }

    private byte[] nextLine() throws IOException {
        StringBuilder bytes = new StringBuilder();
        for (int key = keys.read(); key >= 0 && key != CTRL_D; key = keys.read()) {
            if (key == DELETE || key == '\b') {
                eraseCharacter(bytes);
            } else {
                bytes.append((char) key);
            }
            if (key == '\n') {
                break;
            }
        }
        return bytes.toString().getBytes(StandardCharsets.ISO_8859_1);
    }

    /** In UTF-8 all bytes of a character but the first begin with the bits 10. */
    private static void eraseCharacter(StringBuilder bytes) {
        int start = Math.max(0, bytes.length() - 1);
        while (start > 0 && (bytes.charAt(start) & 0xc0) == 0x80) {
            start--;
        }
        bytes.setLength(start);
    }
}
