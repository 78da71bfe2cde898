package io.osmia.raft.internal.apply;

import io.osmia.raft.internal.check.GroupFiles;
import io.osmia.raft.internal.disk.RatisField;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.apache.ratis.server.storage.RaftStorageMetadataFile;
import org.jspecify.annotations.Nullable;

/**
 * Stores the term and the vote in place of Ratis, which empties the file on a full disk, and then goes on with a term that only its
 * memory has. Here a failed write changes nothing and fails the log; every later call fails too. Thread-safe.
 */
final class VoteFile implements RaftStorageMetadataFile {

    private final GroupFiles files;
    private final Consumer<Throwable> failed;

    /* Written under the lock. */
    private volatile RaftStorageMetadata stored = RaftStorageMetadata.getDefault();
    private volatile @Nullable IOException failure;

    VoteFile(GroupFiles files, Consumer<Throwable> failed) {
        this.files = files;
        this.failed = failed;
    }

    @SuppressWarnings("unchecked")
    synchronized void installIn(RaftStorage storage) throws IOException {
        stored = storage.getMetadataFile().getMetadata();
        try {
            ((AtomicReference<Object>) RatisField.VOTE_FILE.read(RatisField.VOTE_HOLDER.read(storage))).set(this);
        } catch (ReflectiveOperationException e) {
            throw new IOException("this version of Ratis stores its vote in an unknown way", e);
        }
    }

    @Override
    public RaftStorageMetadata getMetadata() throws IOException {
        if (failure != null) {
            throw new IOException("the term could not be written to " + files.vote(), failure);
        }
        return stored;
    }

    @Override
    public synchronized void persist(RaftStorageMetadata next) throws IOException {
        if (next.equals(getMetadata())) {
            return;
        }
        try {
            files.writeVote(next.getTerm(), next.getVotedFor().toString());
            stored = next;
        } catch (IOException e) {
            failure = e;
            failed.accept(e);
            throw e;
        }
    }
}
