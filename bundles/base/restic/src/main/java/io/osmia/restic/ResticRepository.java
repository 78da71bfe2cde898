package io.osmia.restic;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Map;

/** The leader's access to the cluster's repository of restic. */
public interface ResticRepository {

    /** The reason for each refused backup in a rehearsal. */
    String REHEARSAL = "this cluster was restored with --rehearsal, so it writes no backups";

    /** An OSGi service on the managers that have the bundle for backups. */
    interface Factory {

        /** @param term of the leadership that uses the repository */
        ResticRepository create(long term, Map<String, String> variables);
    }

    interface Reader<T> {
        T read(InputStream output) throws IOException;
    }

    /** The repository and its credentials. */
    Map<String, String> variables();

    /** Prepares the repository for a backup. Call it before each one. */
    void openForWriting() throws IOException, InterruptedException;

    /** The snapshots of all clusters, the oldest first. */
    List<ResticSnapshot> snapshots() throws IOException, InterruptedException;

    /** The bytes that a restore of the snapshot writes. */
    long size(String snapshot) throws IOException, InterruptedException;

    String run(String... arguments) throws IOException, InterruptedException;

    /** Passes the output of a command that takes no lock to the reader, which may leave some of it. */
    <T> T read(Reader<T> reader, String... arguments) throws IOException, InterruptedException;

    /** Deletes snapshots, and once a day the unused data. Both lock backups out, and fail at once if one runs. */
    void forget(List<String> snapshots) throws IOException, InterruptedException;
}
