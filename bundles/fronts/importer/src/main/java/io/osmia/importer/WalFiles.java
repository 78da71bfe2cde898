package io.osmia.importer;

import com.google.protobuf.ByteString;
import io.osmia.wire.raftpb.Entry;
import io.osmia.wire.raftpb.HardState;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Reads etcd's write-ahead log. A segment file is a sequence of frames: a header of 8 bytes with the length, a record,
 * and padding to a multiple of 8. Each record has the checksum of all data so far, across segments.
 */
final class WalFiles {

    /**
     * A new segment is filled with zeros to this size, and the next one begins when the records exceed it. So the newest
     * segment of a complete copy ends with zeros.
     */
    private static final long SEGMENT_BYTES = 64_000_000;

    private static final long LENGTH_MASK = (1L << 56) - 1;

    private static final int TYPE_FIELD = 1;
    private static final int CRC_FIELD = 2;
    private static final int DATA_FIELD = 3;
    private static final int SNAPSHOT_INDEX_FIELD = 1;

    private static final int METADATA = 1;
    private static final int ENTRY = 2;
    private static final int HARD_STATE = 3;
    private static final int CHECKSUM = 4;
    private static final int SNAPSHOT_MARK = 5;

    private final Replay replay;
    private final Consumer<String> warn;
    private int crc;

    private WalFiles(Replay replay, Consumer<String> warn) {
        this.replay = replay;
        this.warn = warn;
    }

    /** Passes all records in the folder to the replay, one frame at a time. */
    static void replay(Path folder, Replay replay, Consumer<String> warn) throws IOException {
        List<Path> segments = RaftFiles.list(folder, "wal");
        if (segments.isEmpty()) {
            throw UnreadableSwarmException.badCopy(folder + " has no raft log");
        }
        WalFiles log = new WalFiles(replay, warn);
        for (int i = 0; i < segments.size(); i++) {
            Path segment = segments.get(i);
            if (i > 0 && sequence(segment) != sequence(segments.get(i - 1)) + 1) {
                throw UnreadableSwarmException.badCopy("the log file before " + segment + " is missing");
            }
            try (InputStream in = new BufferedInputStream(Files.newInputStream(segment))) {
                log.read(segment, in, i == segments.size() - 1);
            }
        }
    }

    private static long sequence(Path segment) {
        return Long.parseUnsignedLong(segment.getFileName().toString(), 0, RaftFiles.DIGITS, 16);
    }

    private void read(Path segment, InputStream in, boolean newest) throws IOException {
        long size = Files.size(segment);
        long offset = 0;
        while (size - offset >= Long.BYTES) {
            long header = ByteBuffer.wrap(in.readNBytes(Long.BYTES)).order(ByteOrder.LITTLE_ENDIAN).getLong();
            if (header == 0) {
                if (offset == 0 || !onlyZerosRemain(in)) {
                    throw damaged(segment, offset);
                }
                return;
            }
            long length = header & LENGTH_MASK;
            int padding = header < 0 ? (int) (header >>> 56) & 7 : 0;
            long end = offset + Long.BYTES + length + padding;
            if (end > size || length > SEGMENT_BYTES) {
                throw size < SEGMENT_BYTES ? truncated(segment, size) : damaged(segment, offset);
            }
            byte[] frame = in.readNBytes((int) length);
            in.skipNBytes(padding);
            Optional<RawMessage> record = RawMessage.parse(frame);
            if (record.isEmpty() || !accept(record.get())) {
                if (!newest || !isTorn(frame, record.isPresent()) || !onlyZerosRemain(in)) {
                    throw damaged(segment, offset);
                }
                warn.accept("the last record of " + segment + " was still being written, and was skipped");
                return;
            }
            offset = end;
        }
        if (offset < size || (!newest && size == 0)) {
            throw truncated(segment, size);
        }
        if (newest) {
            throw size < SEGMENT_BYTES
                    ? truncated(segment, size)
                    : UnreadableSwarmException.badCopy("the log file after " + segment + " is missing");
        }
    }

    /** Returns false, and passes nothing on, if the checksum or the type is wrong. */
    private boolean accept(RawMessage record) throws IOException {
        int type = (int) record.number(TYPE_FIELD);
        int stated = (int) record.number(CRC_FIELD);
        ByteString data = record.bytes(DATA_FIELD);
        // The oldest segment continues the checksum of segments that were deleted after a snapshot.
        boolean initial = type == CHECKSUM && crc == 0;
        if (!initial && stated != Crc32c.update(crc, data)) {
            return false;
        }
        crc = stated;
        switch (type) {
            case ENTRY -> {
                Entry entry = Entry.parseFrom(data);
                // The checksum omits the type. A hard state parses as an entry, with a random node id or 0 as its term.
                if (entry.getTerm() < 1 || entry.getTerm() > Integer.MAX_VALUE) {
                    return false;
                }
                replay.append(entry);
            }
            case HARD_STATE -> replay.commit(HardState.parseFrom(data).getCommit());
            case SNAPSHOT_MARK -> replay.snapshotTaken(
                    RawMessage.parse(data.toByteArray()).map(mark -> mark.number(SNAPSHOT_INDEX_FIELD)).orElse(0L));
            case METADATA, CHECKSUM -> {}
            default -> {
                return false;
            }
        }
        return true;
    }

    /**
     * Whether an invalid frame is the beginning of a record, followed by the zeros of the unused file. Such a frame still
     * parses, unless it ends within the record's first fields. A frame with a damaged length does not parse.
     */
    private static boolean isTorn(byte[] frame, boolean parses) {
        int from = parses ? Math.max(0, frame.length - 1) : Math.min(Long.BYTES, frame.length);
        return Arrays.equals(frame, from, frame.length, new byte[frame.length - from], 0, frame.length - from);
    }

    private static boolean onlyZerosRemain(InputStream in) throws IOException {
        byte[] zeros = new byte[1 << 16];
        byte[] block = new byte[zeros.length];
        for (int count = in.read(block); count >= 0; count = in.read(block)) {
            if (!Arrays.equals(block, 0, count, zeros, 0, count)) {
                return false;
            }
        }
        return true;
    }

    private static UnreadableSwarmException damaged(Path segment, long offset) {
        return UnreadableSwarmException.badCopy(segment + " is damaged at byte " + offset);
    }

    private static UnreadableSwarmException truncated(Path segment, long size) {
        return UnreadableSwarmException
                .badCopy(segment + " is cut off: it has " + size + " bytes instead of at least " + SEGMENT_BYTES);
    }
}
