import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.StringJoiner;

/** Writes NOTICE and licenses/ of a distribution. The arguments are the table of libraries and the distribution's folder. */
final class Notices {

    private static final String HEAD = """
            Osmia is under the Apache License 2.0; see LICENSE.

            This product includes software developed at The Apache Software Foundation (https://www.apache.org/).

            The Javadoc jars under maven/ have the texts for their scripts and styles in their folder legal/.
            The other jars contain these libraries:
            """;

    public static void main(String[] arguments) throws IOException {
        Path table = Path.of(arguments[0]);
        Path home = Path.of(arguments[1]);
        Files.createDirectories(home.resolve("licenses"));
        StringBuilder notice = new StringBuilder(HEAD);
        for (String line : Files.readAllLines(table)) {
            if (line.isBlank() || line.startsWith("#")) {
                continue;
            }
            String[] row = line.split(" \\| ");
            if (row.length != 4) {
                throw new IOException(table + ": a row needs a name, a licence, paths and texts: " + line);
            }
            StringJoiner texts = new StringJoiner("\n" + "-".repeat(80) + "\n\n");
            for (String source : row[3].split(" ")) {
                texts.add(read(source, table, home));
            }
            String file = "licenses/" + row[0].toLowerCase(Locale.ROOT).replaceAll("[^a-z0-9]+", "-") + ".txt";
            Files.writeString(home.resolve(file), texts.toString());
            notice.append("\n%s\n  licence: %s\n  paths:   %s\n  text:    %s\n".formatted(row[0], row[1], row[2], file));
        }
        Files.writeString(home.resolve("NOTICE"), notice);
    }

    private static String read(String source, Path table, Path home) throws IOException {
        String[] jarAndEntry = source.split("!");
        if (jarAndEntry.length == 1) {
            return Files.readString(source.equals("LICENSE") ? home.resolve(source) : table.resolveSibling(source));
        }
        try (FileSystem jar = FileSystems.newFileSystem(home.resolve(jarAndEntry[0]))) {
            return Files.readString(jar.getPath(jarAndEntry[1]));
        }
    }
}
