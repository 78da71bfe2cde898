package io.osmia.migrations;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_32BE;
import static java.nio.charset.StandardCharsets.UTF_32LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import com.google.protobuf.ByteString;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * Decodes a secret as release 1.3.0 did: UTF-8, UTF-16 or UTF-32, with or without a byte order mark, and Windows-1252 for each line
 * that is not valid UTF-8.
 */
final class GuessedText {

    private static final String BYTE_ORDER_MARK = "\ufeff";
    private static final Charset WESTERN = Charset.forName("windows-1252");

    /** UTF-32 comes first, because its little-endian form also begins like UTF-16. */
    private static final List<Charset> WIDE = List.of(UTF_32LE, UTF_32BE, UTF_16LE, UTF_16BE);

    private GuessedText() {}

    /** The lines, joined by LF; empty if the data are no text. */
    static Optional<String> of(ByteString data) {
        boolean hasZero = data.toString(ISO_8859_1).contains("\0");
        ByteString narrow = WIDE.stream()
                .flatMap(charset -> decoded(data, charset).filter(GuessedText::beginsLikeText).stream())
                .filter(text -> text.startsWith(BYTE_ORDER_MARK) || hasZero).findFirst().map(ByteString::copyFromUtf8)
                .orElse(data);
        // Latin-1 maps each byte to one character, so the lines can be divided before they are decoded.
        String raw = narrow.toString(ISO_8859_1);
        return raw.contains("\0") ? Optional.empty()
                : Optional.of(raw.lines().map(GuessedText::line).collect(Collectors.joining("\n")));
    }

    /** Whether the data have this text without a guess: in the encoding of their byte order mark, or else in UTF-8. */
    static boolean isUnambiguous(ByteString data, String text) {
        Optional<String> strict = WIDE.stream().flatMap(charset -> marked(data, charset).stream()).findFirst()
                .or(() -> decoded(data, UTF_8));
        return strict.filter(found -> lines(found).equals(lines(text))).isPresent();
    }

    /** Without the marks and the outer white space, which no reader gets. */
    private static String lines(String text) {
        return text.lines().map(line -> line.replaceFirst("^" + BYTE_ORDER_MARK, ""))
                .collect(Collectors.joining("\n")).strip();
    }

    private static Optional<String> marked(ByteString data, Charset charset) {
        return data.startsWith(ByteString.copyFrom(BYTE_ORDER_MARK, charset)) ? decoded(data, charset)
                : Optional.empty();
    }

    /** @param raw has one character for each byte */
    private static String line(String raw) {
        ByteString bytes = ByteString.copyFrom(raw.replaceFirst("^\u00ef\u00bb\u00bf", ""), ISO_8859_1);
        return decoded(bytes, UTF_8).orElseGet(() -> bytes.toString(WESTERN));
    }

    private static boolean beginsLikeText(String text) {
        return text.startsWith(BYTE_ORDER_MARK) || (!text.isEmpty() && text.charAt(0) > 0 && text.charAt(0) < 0x80);
    }

    private static Optional<String> decoded(ByteString bytes, Charset charset) {
        try {
            return Optional.of(charset.newDecoder().decode(bytes.asReadOnlyByteBuffer()).toString());
        } catch (CharacterCodingException e) {
            return Optional.empty();
        }
    }
}
