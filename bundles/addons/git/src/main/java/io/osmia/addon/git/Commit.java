package io.osmia.addon.git;

import static java.nio.charset.StandardCharsets.UTF_8;
import io.osmia.client.plugin.FileTree;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The head of a branch. Its files are fetched at their first use, and read from git's objects. Nothing is checked out, so no hook or
 * filter runs and no link is followed. For one thread.
 */
final class Commit implements FileTree {

    private static final Duration SHORT = Duration.ofSeconds(30);
    private static final Duration FETCH = Duration.ofMinutes(2);
    private static final int LIST_MIB = 8;
    private static final int FILE_MIB = 2;
    private static final int MOST_READS = 5000;
    private static final Pattern ENTRY = Pattern.compile("(\\d+) \\w+ (\\w+)\t([^\0]+)\0");

    private final GitProgram git;
    private final Remote remote;
    private final int mostMib;
    private final String id;
    private final Map<String, Kind> files = new HashMap<>();
    private final Map<String, String> blobs = new HashMap<>();
    private boolean fetched;
    private @Nullable GitException failure;
    private int reads;

    /** Asks the server for the id alone. */
    Commit(GitProgram git, Remote remote, int mostMib) {
        this.git = git;
        this.remote = remote;
        this.mostMib = mostMib;
        byte[] refs = git.run("the repository", 1, SHORT, "ls-remote", "--heads", "--", remote.url(), remote.ref());
        Matcher head = Pattern.compile("(?m)^([0-9a-f]{40,64})\t" + Pattern.quote(remote.ref()) + "$")
                .matcher(new String(refs, UTF_8));
        if (!head.find()) {
            throw new GitException("the repository has no branch " + remote.branch());
        }
        this.id = head.group(1);
    }

    String id() {
        return id;
    }

    /** Prepares the files for one stack. All stacks of the branch share one fetch, and its failure. */
    FileTree open() {
        if (!fetched) {
            fetched = true;
            try {
                fetch();
            } catch (GitException e) {
                failure = e;
            }
        }
        if (failure != null) {
            throw failure;
        }
        reads = 0;
        return this;
    }

    private void fetch() {
        git.run("the repository", 1, SHORT, "init", "--quiet", "--bare", "--template=",
                "--object-format=" + (id.length() == 64 ? "sha256" : "sha1"));
        git.run("the commit", mostMib, FETCH, "fetch", "--quiet", "--depth=1", "--no-tags", "--no-recurse-submodules",
                "--", remote.url(), id);
        Matcher entry = ENTRY
                .matcher(new String(git.run("the list of files", LIST_MIB, SHORT, "ls-tree", "-r", "-z", id), UTF_8));
        while (entry.find()) {
            blobs.put(entry.group(3), entry.group(2));
            files.put(entry.group(3), switch (entry.group(1)) {
                case "100644" -> Kind.FILE;
                case "100755" -> Kind.EXECUTABLE;
                default -> Kind.LINK;
            });
        }
    }

    @Override
    public Map<String, Kind> files() {
        return Collections.unmodifiableMap(files);
    }

    @Override
    public byte[] read(String path) {
        if (++reads > MOST_READS) {
            throw new GitException("the stack reads files more than " + MOST_READS + " times", true);
        }
        return git.run(path, FILE_MIB, SHORT, "cat-file", "blob", Objects.requireNonNull(blobs.get(path)));
    }
}
