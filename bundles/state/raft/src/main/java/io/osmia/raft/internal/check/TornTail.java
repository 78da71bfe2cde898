package io.osmia.raft.internal.check;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/**
 * The last record of the log was not wholly written before a crash. It was never synced, so never acknowledged.
 *
 * @param file the open segment
 * @param offset where the record begins
 * @param length size of the file
 */
public record TornTail(Path file, long offset, long length) implements Repair {

    @Override
    public String description() {
        return "the last record, from byte " + offset + " on, was not wholly written before a crash; it was never"
                + " acknowledged and is cut off";
    }

    @Override
    public void apply() throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.truncate(offset);
            channel.force(true);
        }
    }
}
