package io.osmia.shell;

import io.osmia.shell.internal.tree.NodeFlags;
import io.osmia.shell.internal.tree.PageWriter;
import java.io.IOException;
import java.nio.file.Path;

/**
 * Writes man pages and completions for bash, zsh and fish into a folder with the layout of {@code /usr/share}. The build of the
 * distribution runs this class.
 */
public final class Pages {

    private Pages() {}

    /** @param args the folder */
    public static void main(String[] args) throws IOException {
        new PageWriter(Path.of(args[0])).write();
    }

    /** The text of {@code osmia node --help}. */
    public static String nodeHelp() {
        return NodeFlags.help();
    }
}
