package io.osmia.console.internal.gogo;

import io.osmia.text.FileErrors;
import io.osmia.text.TextFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.felix.gogo.runtime.Closure;
import org.apache.felix.gogo.runtime.CommandSessionImpl;
import org.apache.felix.gogo.runtime.SyntaxError;
import org.apache.felix.service.command.CommandSession;
import org.apache.felix.service.command.Function;
import org.jspecify.annotations.Nullable;

/** The files that {@code source} runs in one session. */
final class ScriptFiles {
    /** The start-up file, named as in Felix. */
    static final String PROFILE = "gosh_profile";

    private static final int LARGEST_BYTES = 1 << 20;

    /** Each level of files takes threads of the node. */
    private static final int DEEPEST = 16;

    private final Path folder;
    private final AtomicInteger depth = new AtomicInteger();

    /** @param folder has the start-up file, and the files with a relative name */
    ScriptFiles(Path folder) {
        this.folder = folder;
    }

    boolean hasProfile() {
        return Files.exists(folder.resolve(PROFILE));
    }

    /** @throws SyntaxError also for a file that cannot be read: a script must not go on without its definitions */
    @Nullable
    Object run(CommandSession session, String name, List<Object> arguments) throws Exception {
        Path file = folder.resolve(name);
        try {
            if (depth.incrementAndGet() > DEEPEST) {
                throw new SyntaxError(0, 0, file + " is nested too deeply; does it source itself?");
            }
            return read(session, file).execute(session, arguments);
        } finally {
            depth.decrementAndGet();
        }
    }

    private static Function read(CommandSession session, Path file) throws Exception {
        String text = text(file);
        try {
            return new Closure((CommandSessionImpl) session, null, GogoSyntax.program(text, true));
        } catch (SyntaxError e) {
            String line = GogoSyntax.isEarlyEnd(e) ? "" : ", line " + (e.line() + 1);
            throw new SyntaxError(0, 0, file + line + ": " + GogoSyntax.explain(e));
        }
    }

    private static String text(Path file) {
        try {
            if (!Files.isRegularFile(file)) {
                throw new SyntaxError(0, 0, "the node has no file " + file);
            }
            if (Files.size(file) > LARGEST_BYTES) {
                throw new SyntaxError(0, 0, file + " is larger than 1 MiB; divide it");
            }
            return TextFile.text(file) + "\n";
        } catch (IOException e) {
            throw new SyntaxError(0, 0, FileErrors.text(file, e));
        }
    }
}
