package io.osmia.client.engine;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import io.osmia.wire.engine.GoJson;
import io.osmia.wire.osmia.ImageVersion;
import java.io.ByteArrayInputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.SequenceInputStream;
import java.nio.ByteBuffer;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * An archive of {@code docker save} in a temporary file. Only its end says which entries are the layers.
 *
 * <p>Entries are copied as blocks, without a library for tar, which the Java client would bring to each of its users.
 */
final class SavedImage implements Closeable {

    /** @param offset of the content */
    private record Entry(long offset, long size) {
        String name() {
            return "file-" + offset;
        }
    }

    /** The header of an entry cannot state more. */
    private static final long LARGEST = (8L << 30) - 1;

    /** For the manifest and the configuration, which are read into memory. */
    private static final int LARGEST_JSON = 8 << 20;
    private static final int MOST_ENTRIES = 10_000;

    private static final int PIECE = 128 << 10;
    private static final int BLOCK = 512;
    private static final int NAME_BYTES = 100;
    private static final int MODE_AT = 100;
    private static final int SIZE_AT = 124;
    private static final int SIZE_BYTES = 12;
    private static final int CHECKSUM_AT = 148;
    private static final int TYPE_AT = 156;
    private static final int LINK_AT = 157;
    private static final int FORMAT_AT = 257;

    private static final String MANIFEST = "manifest.json";

    private final FileChannel file;
    private final Entry configuration;
    private final List<Entry> layers = new ArrayList<>();

    private SavedImage(FileChannel file) throws IOException {
        this.file = file;
        Map<String, Entry> entries = entries();
        String manifest = new String(json(find(entries, MANIFEST)), StandardCharsets.UTF_8);
        if (!(JsonParser.parseString(manifest) instanceof JsonArray images) || images.size() != 1) {
            throw new IOException("the engine has not saved exactly one image");
        }
        configuration = find(entries, GoJson.text(images.get(0), "Config"));
        for (String layer : GoJson.texts(images.get(0), "Layers")) {
            layers.add(find(entries, layer));
        }
    }

    /** Fails rather than use more than half of the folder's free space. */
    static SavedImage read(ImageCopy.Archive archive, Path folder) throws IOException {
        long room = room(folder);
        FileChannel file = FileChannel.open(Files.createTempFile(folder, "osmia-image", ".tar"),
                StandardOpenOption.READ, StandardOpenOption.WRITE, StandardOpenOption.DELETE_ON_CLOSE);
        try (InputStream in = archive.open()) {
            OutputStream out = Channels.newOutputStream(file);
            byte[] piece = new byte[PIECE];
            for (int count = in.read(piece); count >= 0; count = in.read(piece)) {
                if (file.position() + count > room) {
                    throw new IOException(folder + " has too little free space for a temporary copy");
                }
                out.write(piece, 0, count);
            }
            return new SavedImage(file);
        } catch (JsonParseException | IllegalArgumentException e) {
            file.close();
            throw new IOException("the engine has saved a damaged archive", e);
        } catch (IOException | RuntimeException e) {
            file.close();
            throw e;
        }
    }

    /** Whether an image with this size in its inspection can be handled. Its archive is a little larger. */
    static boolean fits(long bytes, Path folder) {
        return bytes < LARGEST && bytes + bytes / 8 < room(folder);
    }

    private static long room(Path folder) {
        return folder.toFile().getUsableSpace() / 2;
    }

    boolean is(ImageVersion image) throws IOException {
        try {
            return configuration.size() <= LARGEST_JSON && ImageVersions.isConfiguration(json(configuration), image);
        } catch (JsonParseException | IllegalArgumentException e) {
            return false;
        }
    }

    /**
     * A new archive that has only this image under this name.
     *
     * @param omitted how many of the first layers are empty files; an engine does not read the layers that it has
     */
    InputStream archive(String name, int omitted) {
        Set<Entry> needed = new HashSet<>(layers.subList(Math.min(omitted, layers.size()), layers.size()));
        needed.add(configuration);
        List<InputStream> parts = new ArrayList<>();
        for (Entry entry : Stream.concat(layers.stream(), Stream.of(configuration)).distinct().toList()) {
            long size = needed.contains(entry) ? entry.size() : 0;
            parts.addAll(entry(entry.name(), size, range(entry.offset(), size)));
        }
        byte[] manifest = new Gson().toJson(List.of(Map.of("Config", configuration.name(),
                "RepoTags", name.startsWith("sha256:") ? List.of() : List.of(name),
                "Layers", layers.stream().map(Entry::name).toList()))).getBytes(StandardCharsets.UTF_8);
        parts.addAll(entry(MANIFEST, manifest.length, new ByteArrayInputStream(manifest)));
        parts.add(new ByteArrayInputStream(new byte[2 * BLOCK]));
        return new SequenceInputStream(Collections.enumeration(parts));
    }

    /** A layer that occurs twice is a symbolic link, which this resolves. */
    private Map<String, Entry> entries() throws IOException {
        Map<String, Entry> entries = new HashMap<>();
        Map<String, String> links = new HashMap<>();
        long offset = 0;
        for (byte[] header = header(offset); header[0] != 0; header = header(offset)) {
            String size = text(header, SIZE_AT, SIZE_BYTES).strip();
            if (!size.matches("[0-7]{1,11}") || entries.size() > MOST_ENTRIES) {
                throw new IOException("the engine has not saved it as a tar archive with layers below 8 GiB");
            }
            String name = text(header, 0, NAME_BYTES);
            Entry entry = new Entry(offset + BLOCK, Long.parseLong(size, 8));
            entries.put(name, entry);
            if (header[TYPE_AT] == '2') {
                links.put(name, text(header, LINK_AT, NAME_BYTES).replaceFirst("^\\.\\./", ""));
            }
            offset += BLOCK + padded(entry.size());
        }
        links.forEach(
                (name, target) -> entries.computeIfPresent(name, (_, link) -> entries.getOrDefault(target, link)));
        return entries;
    }

    private static Entry find(Map<String, Entry> entries, String name) throws IOException {
        return Optional.ofNullable(entries.get(name))
                .orElseThrow(() -> new IOException("the archive that the engine has saved lacks " + name));
    }

    private byte[] json(Entry entry) throws IOException {
        return range(entry.offset(), entry.size()).readNBytes(LARGEST_JSON);
    }

    private byte[] header(long offset) throws IOException {
        byte[] header = range(offset, BLOCK).readNBytes(BLOCK);
        if (header.length < BLOCK) {
            throw new IOException("the engine has saved only a part of it");
        }
        return header;
    }

    /** The header, the content and the padding of a file. */
    private static List<InputStream> entry(String name, long size, InputStream content) {
        byte[] header = new byte[BLOCK];
        put(header, 0, name);
        put(header, MODE_AT, "0000644");
        put(header, SIZE_AT, String.format(Locale.ROOT, "%011o", size));
        put(header, CHECKSUM_AT, " ".repeat(8));
        put(header, TYPE_AT, "0");
        put(header, FORMAT_AT, "ustar\0" + "00");
        int sum = 0;
        for (byte each : header) {
            sum += each;
        }
        put(header, CHECKSUM_AT, String.format(Locale.ROOT, "%06o\0", sum));
        return List.of(new ByteArrayInputStream(header), content,
                new ByteArrayInputStream(new byte[(int) (padded(size) - size)]));
    }

    private static void put(byte[] header, int offset, String text) {
        System.arraycopy(text.getBytes(StandardCharsets.US_ASCII), 0, header, offset, text.length());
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
