package io.osmia.wire.engine;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The state of the source of a bind mount on one machine.
 *
 * @param identity equal for the same file or folder, and different for a copy; empty if it is unknown
 */
public record PathState(Kind kind, String identity) {

    /** The node answers this route itself, with the {@link #line} for the parameter {@code path}. */
    public static final String ROUTE = "GET /paths";

    private static final Pattern OF_SYSTEM = Pattern.compile(
            "/|/(dev|proc|sys|run|var/run|var/lib/docker|(usr/)?lib/modules|etc/(localtime|timezone))(/.*)?");
    private static final Pattern FILE_NAME = Pattern.compile(
            "(?s).*([^/]\\.(conf|cnf|cfg|ini|ya?ml|json|toml|xml|properties|template|sh|sql|py|rb|php|html|txt|pem|crt|key)"
                    + "|\\.env|/[A-Z][a-z]+file)");

    public enum Kind {
        ABSENT, EMPTY_FOLDER, FOLDER, FILE
    }

    /** A path that this process may not look into counts as a folder with content. */
    public static PathState of(Path path) {
        String identity = "";
        try {
            BasicFileAttributes attributes = Files.readAttributes(path, BasicFileAttributes.class);
            identity = attributes.fileKey() + "@" + attributes.creationTime();
            if (!attributes.isDirectory()) {
                return new PathState(Kind.FILE, identity);
            }
            try (Stream<Path> entries = Files.list(path)) {
                return new PathState(entries.allMatch(PathState::isPlaceholder) ? Kind.EMPTY_FOLDER : Kind.FOLDER,
                        identity);
            }
        } catch (AccessDeniedException e) {
            return new PathState(Kind.FOLDER, identity);
        } catch (IOException e) {
            return new PathState(Kind.ABSENT, "");
        }
    }

    /** Whether the file only keeps its folder in Git. */
    public static boolean isPlaceholder(Path file) {
        return Stream.of(".gitkeep", ".keep", ".gitignore").anyMatch(file::endsWith);
    }

    /** Whether a mount of this path means the one of whichever machine runs the container. */
    public static boolean isOfSystem(String path) {
        return OF_SYSTEM.matcher(path).matches();
    }

    /** Whether an empty folder in place of this path would be a mistake. */
    public static boolean isNameOfFile(String path) {
        return FILE_NAME.matcher(path).matches();
    }

    public static PathState parse(String line) {
        String[] words = line.split(" ", 2);
        return new PathState(Kind.valueOf(words[0]), words[1]);
    }

    public String line() {
        return kind + " " + identity;
    }

    public boolean hasContent() {
        return kind == Kind.FOLDER || kind == Kind.FILE;
    }
}
