package io.osmia.addon.git;

import io.osmia.client.plugin.FileTree;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;

/** Records which files a plan reads because of their names alone. Their absence is no error, but it can drop services. */
final class ImplicitFiles implements FileTree {

    private static final Pattern NAMES = Pattern.compile("(.*/)?(\\.env|(docker-)?compose(\\.override)?\\.ya?ml)");
    /** White space and a byte order mark in any encoding, read as UTF-8. */
    private static final Pattern BLANK = Pattern.compile("[\\p{javaWhitespace}\\x00\\uFEFF\\uFFFD]*");

    private final FileTree tree;
    private final Set<String> used = new TreeSet<>();
    private final Set<String> empty = new HashSet<>();
    private final Set<String> projectFolders = new HashSet<>();

    ImplicitFiles(FileTree tree) {
        this.tree = tree;
    }

    @Override
    public Map<String, Kind> files() {
        return tree.files();
    }

    @Override
    public byte[] read(String path) throws IOException {
        byte[] content = tree.read(path);
        if (NAMES.matcher(path).matches()) {
            (BLANK.matcher(new String(content, StandardCharsets.UTF_8)).matches() ? empty : used).add(path);
        }
        if (path.matches(".*\\.ya?ml")) {
            projectFolders.add(folder(path));
        }
        return content;
    }

    List<String> used() {
        return List.copyOf(used);
    }

    /** Those that are missing or empty now. A folder that the stack no longer includes does not count. */
    List<String> lost(List<String> usedBefore) {
        return usedBefore.stream().filter(path -> projectFolders.contains(folder(path)))
                .filter(path -> empty.contains(path) || !files().containsKey(path)).toList();
    }

    private static String folder(String path) {
        return path.substring(0, path.lastIndexOf('/') + 1);
    }
}
