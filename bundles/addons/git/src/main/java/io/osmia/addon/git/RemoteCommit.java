package io.osmia.addon.git;

import static java.nio.charset.StandardCharsets.UTF_8;
import io.osmia.client.plugin.FileTree;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A commit of a remote. Its files are fetched at their first use, and read from git's objects. Nothing is checked out, so no hook or
 * filter runs and no link is followed. For one thread.
 */
final class RemoteCommit implements Commit, FileTree {

    private static final Duration SHORT = Duration.ofSeconds(30);
    private static final Duration FETCH = Duration.ofMinutes(2);
    private static final int LIST_MIB = 8;
    private static final int FILE_MIB = 2;
    private static final int MOST_READS = 5000;
    private static final int LONGEST_LFS_POINTER = 1024;
    private static final String LFS_POINTER = "version https://git-lfs.github.com/spec/v1";
    private static final Pattern ENTRY = Pattern.compile("(\\d+) \\w+ (\\w+)\t([^\0]+)\0");

    private final GitProgram git;
    private final Remote remote;
    private final int mostMib;
    private final String id;

    /** The object to fetch: the commit, or its annotated tag. Some servers only send what a ref names. */
    private final String wanted;
    private final Map<String, Kind> files = new HashMap<>();
    private final Map<String, String> blobs = new HashMap<>();
    private boolean fetched;
    private @Nullable GitException failure;
    private int reads;

    private RemoteCommit(GitProgram git, Remote remote, int mostMib, String id, String wanted) {
        this.git = git;
        this.remote = remote;
        this.mostMib = mostMib;
        this.id = id;
        this.wanted = wanted;
    }

    /** The commit of the branch or tag. Asks the server for the id alone. */
    static Commit head(GitProgram git, Remote remote, int mostMib) {
        String peeled = remote.ref() + "^{}";
        String refs = new String(git.run("the repository", 1, SHORT, "ls-remote", remote.isTag() ? "--tags" : "--heads",
                "--", remote.url(), remote.ref(), peeled), UTF_8);
        String named =
                idOf(remote.ref(), refs)
                        .orElseThrow(() -> new GitException("the repository has no " + remote.refText()));
        return new RemoteCommit(git, remote, mostMib, idOf(peeled, refs).orElse(named), named);
    }

    private static Optional<String> idOf(String ref, String refs) {
        Matcher line = Pattern.compile("(?m)^([0-9a-f]{40,64})\t" + Pattern.quote(ref) + "$").matcher(refs);
        return line.find() ? Optional.of(line.group(1)) : Optional.empty();
    }

    @Override
    public Commit other(String otherId) {
        return new RemoteCommit(git, remote, mostMib, otherId, otherId);
    }

    @Override
    public String id() {
        return id;
    }

    /** All stacks of the branch share one fetch, and its failure. */
    @Override
    public FileTree open() {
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
                "--", remote.url(), wanted);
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
    public byte[] read(String path) throws IOException {
        if (++reads > MOST_READS) {
            throw new GitException("the stack reads files more than " + MOST_READS + " times; reduce the files that"
                    + " it refers to", true);
        }
        byte[] content = git.run(path, FILE_MIB, SHORT, "cat-file", "blob", Objects.requireNonNull(blobs.get(path)));
        if (content.length < LONGEST_LFS_POINTER && new String(content, UTF_8).startsWith(LFS_POINTER)) {
            throw new IOException(
                    path + " is in Git LFS, which is not read; commit the file itself, or put it into the image");
        }
        return content;
    }
}
