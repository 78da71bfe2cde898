package io.osmia.text;

import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Reads files that people type. Lines may end with LF, CR LF or CR. The encoding is UTF-8, UTF-16 or UTF-32, with or without a
 * byte order mark; a line that is not valid UTF-8 is read as Windows-1252, which includes the letters of Latin-1.
 */
public final class TextFile {

    /** For a warning about a line with {@link Line#guessed()}. */
    public static final String GUESSED = "this is not UTF-8, and is read as Latin-1; save the file as UTF-8";

    private static final String BYTE_ORDER_MARK = "\ufeff";
    private static final Charset WESTERN = Charset.forName("windows-1252");

    /** UTF-32 comes first, because its little-endian form also begins like UTF-16. */
    private static final List<Charset> WIDE = List.of(
            StandardCharsets.UTF_32LE, StandardCharsets.UTF_32BE, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE);

    /**
     * @param number from 1
     * @param text without the line end
     * @param guessed whether it was read as Windows-1252, so that its letters may be wrong
     */
    public record Line(int number, String text, boolean guessed) {}

    /** The lines of a stream. */
    public interface LineReader {

        /** Null at the end. */
        @Nullable
        String readLine() throws IOException;
    }

    private TextFile() {}

    /** @throws IOException if the file cannot be read, or is not a text */
    public static List<Line> lines(Path file) throws IOException {
        return lines(Files.readAllBytes(file));
    }

    /** The lines, joined by LF. */
    public static String text(Path file) throws IOException {
        return text(Files.readAllBytes(file));
    }

    /** The same for the content of a file. */
    public static String text(byte[] content) throws IOException {
        return text(content, _ -> {});
    }

    /** The same, with a warning about the first line whose encoding is guessed. */
    public static String text(byte[] content, Consumer<String> warnings) throws IOException {
        List<Line> lines = lines(content);
        lines.stream().filter(Line::guessed).findFirst()
                .ifPresent(line -> warnings.accept("line " + line.number() + ": " + GUESSED));
        return lines.stream().map(Line::text).collect(Collectors.joining("\n"));
    }

    /** The lines of the content of a file. */
    public static List<Line> lines(byte[] content) throws IOException {
        byte[] bytes = WIDE.stream()
                .flatMap(charset -> decoded(content, charset).filter(TextFile::beginsLikeText).stream())
                .filter(text -> text.startsWith(BYTE_ORDER_MARK) || hasZero(content))
                .findFirst()
                .map(text -> text.getBytes(StandardCharsets.UTF_8))
                .orElse(content);
        if (hasZero(bytes)) {
            throw new IOException("it is not a text file");
        }
        List<Line> lines = new ArrayList<>();
        // Latin-1 maps each byte to one character, so the lines can be divided before they are decoded.
        for (String raw : new String(bytes, StandardCharsets.ISO_8859_1).lines().toList()) {
            lines.add(line(lines.size() + 1, raw));
        }
        return lines;
    }

    /** Reads lines as they arrive, and waits for the first byte. A stream cannot be UTF-32, and UTF-16 needs its byte order mark. */
    public static LineReader reader(InputStream stream) throws IOException {
        InputStream in = new BufferedInputStream(stream);
        in.mark(1);
        int first = in.read();
        in.reset();
        if (first == 0xFE || first == 0xFF) {
            return new BufferedReader(new InputStreamReader(in, StandardCharsets.UTF_16))::readLine;
        }
        BufferedReader lines = new BufferedReader(new InputStreamReader(in, StandardCharsets.ISO_8859_1));
        return () -> lines.readLine() instanceof String raw ? line(1, raw).text() : null;
    }

    /** @param raw has one character for each byte */
    private static Line line(int number, String raw) {
        byte[] bytes = raw.replaceFirst("^\u00ef\u00bb\u00bf", "").getBytes(StandardCharsets.ISO_8859_1);
        Optional<String> text = decoded(bytes, StandardCharsets.UTF_8);
        return new Line(number, text.orElseGet(() -> new String(bytes, WESTERN)), text.isEmpty());
    }

    private static boolean beginsLikeText(String text) {
        return text.startsWith(BYTE_ORDER_MARK) || (!text.isEmpty() && text.charAt(0) > 0 && text.charAt(0) < 0x80);
    }

    private static boolean hasZero(byte[] bytes) {
        return IntStream.range(0, bytes.length).anyMatch(i -> bytes[i] == 0);
    }

    private static Optional<String> decoded(byte[] bytes, Charset charset) {
        try {
            return Optional.of(charset.newDecoder().decode(ByteBuffer.wrap(bytes)).toString());
        } catch (CharacterCodingException e) {
            return Optional.empty();
        }
    }
}
