package io.osmia.client.engine;

import com.google.gson.JsonArray;
import com.google.gson.JsonParser;
import io.osmia.wire.engine.GoJson;
import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/**
 * An archive of {@code docker save} in a temporary file. Only its end says which entries are the layers.
 *
 * <p>Entries are copied as blocks, without a library for tar, which the Java client would bring to each of its users.
 */
final class SavedImage implements Closeable {

    /** @param offset of the header */
    private record Entry(String name, long offset, long size) {}

    /** The header of an entry cannot state more. */
    private static final long LARGEST = 8L << 30;

    private static final int BLOCK = 512;
    private static final int NAME_BYTES = 100;
    private static final int SIZE_AT = 124;
    private static final int SIZE_DIGITS = 11;
    private static final int CHECKSUM_AT = 148;

    /** With these files an engine would check the size and digest of each layer. */
    private static final Set<String> OCI_FILES = Set.of("index.json", "oci-layout");

    private final FileChannel file;

    SavedImage(InputStream archive) throws IOException {
        file = FileChannel.open(Files.createTempFile("osmia-image", ".tar"), StandardOpenOption.READ,
                StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE);
        try {
            archive.transferTo(Channels.newOutputStream(file));
        } catch (IOException | RuntimeException e) {
            file.close();
            throw e;
        }
    }

    /** Whether an image with this size in its inspection can be handled here, with room to spare. */
    static boolean fits(long bytes) {
        return bytes < LARGEST && Path.of(System.getProperty("java.io.tmpdir")).toFile().getUsableSpace() > 2 * bytes;
    }

    /** The archive with empty files for its first layers. An engine does not read the layers that it has. */
    InputStream without(int layers) throws IOException {
        List<Entry> entries = entries();
        List<String> files = layerFiles(entries);
        int count = Math.min(layers, files.size());
        Set<String> emptied = new HashSet<>(files.subList(0, count));
        files.subList(count, files.size()).forEach(emptied::remove);
        List<InputStream> parts = new ArrayList<>();
        for (Entry entry : entries) {
            if (emptied.contains(entry.name())) {
                parts.add(new ByteArrayInputStream(emptiedHeader(entry)));
            } else if (emptied.isEmpty() || !OCI_FILES.contains(entry.name())) {
                parts.add(range(entry.offset(), BLOCK + padded(entry.size())));
            }
        }
        parts.add(new ByteArrayInputStream(new byte[2 * BLOCK]));
        return new SequenceInputStream(Collections.enumeration(parts));
    }

    private List<Entry> entries() throws IOException {
        List<Entry> entries = new ArrayList<>();
        long offset = 0;
        for (byte[] header = header(offset); header[0] != 0; header = header(offset)) {
            String size = text(header, SIZE_AT, SIZE_DIGITS + 1).strip();
            if (!size.matches("[0-7]+")) {
                throw new IOException("the engine has not saved it as a tar archive");
            }
            entries.add(new Entry(text(header, 0, NAME_BYTES), offset, Long.parseLong(size, 8)));
            offset += BLOCK + padded(entries.getLast().size());
        }
        return entries;
    }

    /** Empty unless the archive has one image. */
    private List<String> layerFiles(List<Entry> entries) throws IOException {
        for (Entry entry : entries) {
            if (entry.name().equals("manifest.json")) {
                byte[] json = range(entry.offset() + BLOCK, entry.size()).readAllBytes();
                if (JsonParser.parseString(new String(json, StandardCharsets.UTF_8)) instanceof JsonArray images
                        && images.size() == 1) {
                    return GoJson.texts(images.get(0), "Layers");
                }
            }
        }
        return List.of();
    }

    private byte[] header(long offset) throws IOException {
        byte[] header = range(offset, BLOCK).readNBytes(BLOCK);
        if (header.length < BLOCK) {
            throw new IOException("the engine has saved only a part of it");
        }
        return header;
    }

    private byte[] emptiedHeader(Entry entry) throws IOException {
        byte[] header = header(entry.offset());
        Arrays.fill(header, SIZE_AT, SIZE_AT + SIZE_DIGITS, (byte) '0');
        Arrays.fill(header, CHECKSUM_AT, CHECKSUM_AT + 8, (byte) ' ');
        int sum = 0;
        for (byte each : header) {
            sum += Byte.toUnsignedInt(each);
        }
        byte[] checksum = String.format(Locale.ROOT, "%06o\0", sum).getBytes(StandardCharsets.US_ASCII);
        System.arraycopy(checksum, 0, header, CHECKSUM_AT, checksum.length);
        return header;
    }

    private static String text(byte[] header, int offset, int length) {
        return new String(header, offset, length, StandardCharsets.ISO_8859_1).split("\0", 2)[0];
    }

    private static long padded(long size) {
        return Math.ceilDiv(size, BLOCK) * BLOCK;
    }

    private InputStream range(long start, long length) {
        return new InputStream() {
            private long done;

            @Override
            public int read() throws IOException {
                byte[] one = new byte[1];
                return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
            }

            @Override
            public int read(byte[] into, int offset, int most) throws IOException {
                int count = done == length ? -1
                        : file.read(ByteBuffer.wrap(into, offset, (int) Math.min(most, length - done)), start + done);
                done += Math.max(0, count);
                return count;
            }
        };
    }

    @Override
    public void close() throws IOException {
        file.close();
    }
}
