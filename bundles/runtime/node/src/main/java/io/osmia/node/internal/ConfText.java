package io.osmia.node.internal;

import io.osmia.raft.StateException;
import io.osmia.text.EncodingException;
import io.osmia.text.TextFile;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.regex.Pattern;

/**
 * The settings of one file, with their line numbers. {@link Properties} interprets the lines. A backslash before a
 * letter or a digit is kept, as in the name of a Windows account.
 */
final class ConfText {

    /** A backslash, and in the group what it escapes: punctuation, white space, the line end, or a character's number. */
    private static final Pattern BACKSLASH = Pattern.compile("\\\\([\\p{Punct}\\s]|u\\d|u\\p{XDigit}{4}|\\z)?");

    private ConfText() {}

    /**
     * @throws StateException when the file cannot be read or parsed
     */
    static List<Setting> read(Path file) {
        try {
            return settings(file, TextFile.lines(file).stream().map(TextFile.Line::text).toList());
        } catch (EncodingException e) {
            throw new StateException(file, String.valueOf(e.getMessage()), e);
        } catch (IOException e) {
            throw new StateException(file, "cannot be read: " + e, e);
        }
    }

    /** Doubles the backslashes that are no escapes, because {@link Properties} would drop them. */
    private static String withLiteralBackslashes(CharSequence text) {
        return BACKSLASH.matcher(text).replaceAll(found -> found.group(1) == null ? "$0$0" : "$0");
    }

    private static List<Setting> settings(Path file, List<String> lines) throws IOException {
        List<Setting> settings = new ArrayList<>();
        for (int at = 0; at < lines.size(); at++) {
            int number = at + 1;
            String line = lines.get(at);
            if (isComment(line)) {
                continue;
            }
            StringBuilder whole = new StringBuilder(line);
            while (goesOn(lines.get(at)) && at + 1 < lines.size()) {
                whole.append('\n').append(lines.get(++at));
            }
            Properties one = new Properties();
            try {
                one.load(new StringReader(withLiteralBackslashes(whole)));
            } catch (IllegalArgumentException e) {
                throw new StateException(file, "is not understood: " + e.getMessage() + " (line " + number + ")", e);
            }
            for (String name : one.stringPropertyNames()) {
                String key = SettingText.trimmed(name);
                if (key.isEmpty()) {
                    throw new StateException(file,
                            "is not understood: there is no key before '=' (line " + number + ")");
                }
                settings.add(new Setting(file, number, key, SettingText.trimmed(one.getProperty(name))));
            }
        }
        return settings;
    }

    private static boolean isComment(String line) {
        String text = SettingText.trimmed(line);
        return text.isEmpty() || "#!;".indexOf(text.charAt(0)) >= 0;
    }

    /** Whether the line ends with an odd number of backslashes, so that the next line continues it. */
    private static boolean goesOn(String line) {
        int end = line.length();
        while (end > 0 && line.charAt(end - 1) == '\\') {
            end--;
        }
        return (line.length() - end) % 2 == 1;
    }
}
