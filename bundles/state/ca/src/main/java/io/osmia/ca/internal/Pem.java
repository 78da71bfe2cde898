package io.osmia.ca.internal;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One block of a PEM file. Parsed without Bouncy Castle, because every start of a node reads some.
 *
 * @param type e.g. {@code CERTIFICATE}
 * @param headers in the order of the file (rule 7.12.2)
 * @param der decoded content
 */
public record Pem(String type, Map<String, String> headers, byte[] der) {

    public static final String CERTIFICATE = "CERTIFICATE";
    public static final String PRIVATE_KEY = "PRIVATE KEY";
    public static final String ENCRYPTED_KEY = "ENCRYPTED PRIVATE KEY";

    private static final Pattern BLOCK =
            Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----(.*?)-----END \\1-----\\R?", Pattern.DOTALL);
    private static final Pattern INVISIBLE = Pattern.compile("\\p{Cf}");
    private static final Pattern SPACE = Pattern.compile("\\s");
    private static final Pattern HEADER = Pattern.compile("([A-Za-z0-9-]+): ?(.*)");
    private static final Base64.Encoder BASE64 = Base64.getMimeEncoder(64, new byte[] {'\n'});

    public Pem {
        headers = Collections.unmodifiableMap(new LinkedHashMap<>(headers));
    }

    public Pem(String type, byte[] der) {
        this(type, Map.of(), der);
    }

    /**
     * All blocks of a file, in order; text between them is ignored.
     *
     * @throws IllegalArgumentException when the content of a block is not base 64
     */
    public static List<Pem> parse(byte[] file) {
        List<Pem> blocks = new ArrayList<>();
        Matcher block = BLOCK.matcher(text(file));
        while (block.find()) {
            blocks.add(block(block.group(1), block.group(2)));
        }
        return blocks;
    }

    /** Removes characters that editors and web pages add: byte order mark, no-break spaces, zero-width characters. */
    private static String text(byte[] file) {
        return isAscii(file)
                ? new String(file, StandardCharsets.US_ASCII)
                : INVISIBLE.matcher(new String(file, charset(file))).replaceAll("").replaceAll("\\h", " ");
    }

    /** The file without such characters, so that other programs can read it; the same array when it has none. */
    public static byte[] plain(byte[] file) {
        return isAscii(file) ? file : text(file).getBytes(StandardCharsets.UTF_8);
    }

    private static boolean isAscii(byte[] file) {
        for (byte b : file) {
            if (b < 0) {
                return false;
            }
        }
        return true;
    }

    /** Some Windows shells write redirected output as UTF-16 with a byte order mark. */
    private static Charset charset(byte[] file) {
        int mark = file.length < 2 ? 0 : ((file[0] & 0xFF) << 8) | (file[1] & 0xFF);
        return mark == 0xFFFE || mark == 0xFEFF ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8;
    }

    private static Pem block(String type, String inside) {
        Map<String, String> headers = new LinkedHashMap<>();
        StringBuilder base64 = new StringBuilder();
        for (String line : inside.lines().toList()) {
            Matcher header = HEADER.matcher(line);
            if (header.matches()) {
                headers.put(header.group(1), header.group(2));
            } else {
                base64.append(SPACE.matcher(line).replaceAll(""));
            }
        }
        return new Pem(type, headers, Base64.getDecoder().decode(base64.toString()));
    }

    public byte[] encode() {
        StringBuilder text = new StringBuilder("-----BEGIN ").append(type).append("-----\n");
        headers.forEach((name, value) -> text.append(name).append(": ").append(value).append('\n'));
        if (!headers.isEmpty()) {
            text.append('\n');
        }
        text.append(BASE64.encodeToString(der)).append("\n-----END ").append(type).append("-----\n");
        return text.toString().getBytes(StandardCharsets.US_ASCII);
    }
}
