package io.osmia.stack.internal.compose;

import io.osmia.stack.internal.yaml.Findings;
import io.osmia.stack.internal.yaml.Value;
import io.osmia.stack.internal.yaml.YamlReader;
import io.osmia.stack.model.FileSource;
import io.osmia.stack.model.StackException;
import io.osmia.text.FileErrors;
import io.osmia.text.TextFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/** Reads the files that a stack names, each up to a limit. */
public final class InputFiles {

    private static final int LARGEST = 2 << 20;

    private InputFiles() {}

    /** @param origin the position that names the file, with ": " behind it; or empty */
    public static byte[] bytes(FileSource source, Path file, String origin) {
        try (InputStream in = source.open(file)) {
            return bytes(in);
        } catch (IOException e) {
            throw new StackException(origin + FileErrors.text(file, e));
        }
    }

    static byte[] bytes(InputStream in) throws IOException {
        byte[] content = in.readNBytes(LARGEST + 1);
        if (content.length > LARGEST) {
            throw new IOException("it is larger than " + (LARGEST >> 20) + " MiB");
        }
        return content;
    }

    static List<TextFile.Line> lines(String file, byte[] content) {
        try {
            return TextFile.lines(content);
        } catch (IOException e) {
            throw new StackException(FileErrors.text(file, e));
        }
    }

    static Value yaml(String file, byte[] content, Findings findings) {
        List<TextFile.Line> lines = lines(file, content);
        lines.stream().filter(line -> line.text().contains("\u00a0") && !line.text().stripLeading().startsWith("#"))
                .findFirst()
                .ifPresent(line -> findings.warn(file + ", line " + line.number()
                        + ": there is a no-break space, which does not separate words; replace it unless it is intended"));
        return YamlReader.read(file,
                lines.stream().map(TextFile.Line::text).collect(Collectors.joining("\n", "", lastLineEnd(content))));
    }

    /** It belongs to a block scalar at the end of the file. In UTF-16 and UTF-32 zeros may follow it. */
    private static String lastLineEnd(byte[] content) {
        int last = content.length - 1;
        while (last >= 0 && content[last] == 0) {
            last--;
        }
        return last >= 0 && (content[last] == '\n' || content[last] == '\r') ? "\n" : "";
    }
}
