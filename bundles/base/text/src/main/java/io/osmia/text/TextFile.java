package io.osmia.text;

import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.Charset;
import java.nio.charset.CodingErrorAction;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.snakeyaml.engine.v2.api.YamlUnicodeReader;

/**
 * Reads files that people type. Lines may end with LF, CR LF or CR. The encoding is UTF-8, unless a byte order mark states UTF-16 or
 * UTF-32. Other bytes cause an {@link EncodingException}, to which {@link FileErrors} adds the name of the file.
 */
public final class TextFile {

    private static final String BYTE_ORDER_MARK = "\ufeff";

    /**
     * Replaces malformed bytes, because a decoder that throws does not tell the line. Valid text has no surrogate without its partner.
     */
    private static final char MALFORMED = '\udfff';

    /**
     * @param number from 1
     * @param text without the line end
     */
    public record Line(int number, String text) {}

    /** The lines of a stream. */
    public static final class LineReader {

        private final BufferedReader lines;
        private final Charset charset;
        private int number;

        private LineReader(InputStream in, Charset charset) {
            this.charset = charset;
            this.lines = new BufferedReader(new InputStreamReader(in, charset.newDecoder()
                    .onMalformedInput(CodingErrorAction.REPLACE).replaceWith(String.valueOf(MALFORMED))));
        }

        /** Null at the end. */
        public @Nullable String readLine() throws IOException {
            String line = lines.readLine();
            if (line == null) {
                return null;
            }
            number++;
            if (line.indexOf(0) >= 0) {
                // A conversion of the whole file would garble the lines before this one.
                throw new EncodingException(number,
                        "the file contains a NUL byte, so it is binary data, or UTF-16 without a byte order mark; "
                                + (number == 1 ? "save it as UTF-8, or convert it with 'iconv -f UTF-16LE -t UTF-8'"
                                        : "write the lines from here on again, in the encoding of the first ones"));
            }
            if (line.codePoints().anyMatch(c -> c == MALFORMED)) {
                throw new EncodingException(number, charset.equals(StandardCharsets.UTF_8)
                        ? "this is not UTF-8; save it as UTF-8, or convert Latin-1 with 'iconv -f WINDOWS-1252 -t UTF-8'"
                        : "this is not " + charset + ", which the byte order mark states; save it as UTF-8");
            }
            // Files that were joined with cat have a mark in later lines too.
            return line.startsWith(BYTE_ORDER_MARK) ? line.substring(1) : line;
        }
    }

    private TextFile() {}

    public static List<Line> lines(Path file) throws IOException {
        return lines(Files.readAllBytes(file));
    }

    /** The lines, joined by LF. */
    public static String text(Path file) throws IOException {
        return text(Files.readAllBytes(file));
    }

    /** The same for the content of a file. */
    public static String text(byte[] content) throws IOException {
        return lines(content).stream().map(Line::text).collect(Collectors.joining("\n"));
    }

    /**
     * The same for the rest of a stream.
     *
     * @throws IOException also if the stream has more than {@code largestKiB}
     */
    public static String text(InputStream in, int largestKiB) throws IOException {
        int largest = largestKiB << 10;
        byte[] content = in.readNBytes(largest + 1);
        if (content.length > largest) {
            throw new IOException(
                    "it is larger than " + (largestKiB % 1024 == 0 ? largestKiB / 1024 + " MiB" : largestKiB + " KiB"));
        }
        return text(content);
    }

    /** The lines of the content of a file. */
    public static List<Line> lines(byte[] content) throws IOException {
        LineReader reader = reader(new ByteArrayInputStream(content));
        List<Line> lines = new ArrayList<>();
        for (String text = reader.readLine(); text != null; text = reader.readLine()) {
            lines.add(new Line(lines.size() + 1, text));
        }
        return lines;
    }

    /** Reads lines as they arrive. This call waits for the beginning of the first one. */
    public static LineReader reader(InputStream stream) throws IOException {
        InputStream in = new BufferedInputStream(stream);
        try (YamlUnicodeReader mark = new YamlUnicodeReader(new ByteArrayInputStream(peek(in)))) {
            mark.read(new char[0]); // it knows the encoding after its first read
            return new LineReader(in, mark.getEncoding());
        }
    }

    /** The four bytes that may be a byte order mark. A shorter first line is padded, since its sender may wait for an answer. */
    private static byte[] peek(InputStream in) throws IOException {
        byte[] start = {'\n', '\n', '\n', '\n'};
        in.mark(start.length);
        for (int i = 0; i < start.length; i++) {
            int next = in.read();
            if (next < 0 || next == '\n' || next == '\r') {
                break;
            }
            start[i] = (byte) next;
        }
        in.reset();
        return start;
    }
}
