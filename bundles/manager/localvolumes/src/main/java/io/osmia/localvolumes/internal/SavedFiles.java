package io.osmia.localvolumes.internal;

import static java.nio.charset.StandardCharsets.UTF_8;
import com.google.common.base.Splitter;
import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import io.osmia.control.Refusal;
import io.osmia.control.RefusedException;
import io.osmia.restic.ResticRepository;
import io.osmia.wire.Times;
import io.osmia.wire.engine.GoJson;
import io.osmia.wire.osmia.SavedFile;
import io.osmia.wire.osmia.VolumeBackup;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/**
 * The files of one backup, under the paths that its user knows.
 *
 * @param shown by the name of each volume that the caller may read: its path in the container, or else that name
 */
record SavedFiles(BackupRepository repository, VolumeBackup backup, SortedMap<String, String> shown) {

    interface Visitor {
        /** Returns whether to go on. */
        boolean visit(SavedFile file) throws IOException;
    }

    /** @param inside empty, or a path that begins with a slash */
    private record Place(String volume, String inside) {}

    /** Visits the files at and below the path, each folder before its content. */
    void list(String path, Visitor visitor) {
        if (places(path).stream().filter(place -> list(place, visitor)).toList().isEmpty()) {
            throw missing(path);
        }
    }

    /** The place of the path, and the volumes that are mounted below it. */
    private List<Place> places(String path) {
        Optional<Place> own = locate(path);
        String above = own.map(this::shownPath).orElse(normalized(path)).replaceFirst("/?$", "/");
        return Stream.concat(own.stream(), shown.keySet().stream().map(volume -> new Place(volume, ""))
                .filter(place -> path.isEmpty() || shownPath(place).startsWith(above))).toList();
    }

    private String shownPath(Place place) {
        return shown.get(place.volume()) + place.inside();
    }

    /** The path that the user knows for one in the snapshot; empty if another volume is mounted over it. */
    private Optional<String> visiblePath(Place place, String inSnapshot) {
        String path = shown.get(place.volume()) + inSnapshot.substring(backup.getPathsOrThrow(place.volume()).length());
        return below(path, shown::get).filter(top -> top.volume().equals(place.volume())).map(_ -> path);
    }

    /** Returns whether the place exists. */
    private boolean list(Place place, Visitor visitor) {
        return repository.read(output -> {
            BufferedReader lines = new BufferedReader(new InputStreamReader(output, UTF_8));
            boolean exists = false;
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                JsonElement node = JsonParser.parseString(line);
                String path = GoJson.text(node, "path");
                if ((path + "/").startsWith(inSnapshot(place) + "/")
                        && visiblePath(place, path).orElse(null) instanceof String visible) {
                    exists = true;
                    if (!visitor.visit(SavedFile.newBuilder().setPath(visible)
                            .setType(GoJson.text(node, "type")).setBytes(GoJson.number(node, "size"))
                            .setModified(Times.of(Instant.parse(GoJson.text(node, "mtime")))).build())) {
                        break;
                    }
                }
            }
            return exists;
        }, "ls", "--no-lock", "--json", "--recursive", backup.getSnapshotsOrThrow(place.volume()), inSnapshot(place));
    }

    /** Whether the path is a folder. Refuses anything but a file or a folder. */
    boolean isFolder(String path) {
        String type = top(locate(path).orElseThrow(() -> missing(path))).orElseThrow(() -> missing(path)).getType();
        if (!List.of("file", "dir").contains(type)) {
            throw Refusal.precondition(path + " is a " + type + "; give a file, or the folder that has it").exception();
        }
        return type.equals("dir");
    }

    private Optional<SavedFile> top(Place place) {
        List<SavedFile> first = new ArrayList<>();
        list(place, file -> !first.add(file));
        return first.stream().findFirst();
    }

    void writeFile(String path, OutputStream out) {
        dump(locate(path).orElseThrow(() -> missing(path)), output -> output.transferTo(out));
    }

    /** Writes the folder as tar, with names that are relative to it. */
    void writeFolder(String path, OutputStream out) throws IOException {
        List<Place> places = places(path);
        String folder = shownPath(places.getFirst());
        TarArchiveOutputStream to = new TarArchiveOutputStream(out, UTF_8.name());
        to.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
        to.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_POSIX);
        dump(places.getFirst(), archive -> append(archive, places.getFirst(), folder, to));
        for (Place nested : places.subList(1, places.size())) {
            SavedFile top = top(nested).orElseThrow(() -> missing(shownPath(nested)));
            boolean isFile = top.getType().equals("file");
            TarArchiveEntry entry =
                    new TarArchiveEntry("." + top.getPath().substring(folder.length()) + (isFile ? "" : "/"));
            entry.setSize(top.getBytes());
            to.putArchiveEntry(entry);
            if (isFile) {
                dump(nested, output -> output.transferTo(to));
            }
            to.closeArchiveEntry();
            if (!isFile) {
                dump(nested, archive -> append(archive, nested, folder, to));
            }
        }
        to.finish();
    }

    private void dump(Place place, ResticRepository.Reader<Long> reader) {
        repository.read(reader, "dump", "--no-lock", backup.getSnapshotsOrThrow(place.volume()), inSnapshot(place));
    }

    /** restic's names have the whole path in the snapshot. */
    private long append(InputStream archive, Place place, String folder, TarArchiveOutputStream to) throws IOException {
        TarArchiveInputStream from = new TarArchiveInputStream(archive, UTF_8.name());
        for (TarArchiveEntry entry = from.getNextEntry(); entry != null; entry = from.getNextEntry()) {
            if (visiblePath(place, "/" + entry.getName()).orElse(null) instanceof String path) {
                entry.setName("." + path.substring(folder.length()));
                entry.clearExtraPaxHeaders(); // the library would damage binary attributes
                to.putArchiveEntry(entry);
                from.transferTo(to);
                to.closeArchiveEntry();
            }
        }
        return archive.transferTo(OutputStream.nullOutputStream());
    }

    private String inSnapshot(Place place) {
        return backup.getPathsOrThrow(place.volume()) + place.inside();
    }

    /** The path begins with that of a volume in the container, or with its name. With one volume it may be relative to that. */
    private Optional<Place> locate(String given) {
        String path = normalized(given);
        Optional<Place> relative = given.isEmpty() || path.startsWith("/") || shown.size() > 1 ? Optional.empty()
                : Optional.of(new Place(shown.firstKey(), path.isEmpty() ? "" : "/" + path));
        return below(path, shown::get).or(() -> below(path, volume -> volume)).or(() -> relative);
    }

    private Optional<Place> below(String path, UnaryOperator<String> top) {
        return shown.keySet().stream().filter(volume -> (path + "/").startsWith(top.apply(volume) + "/"))
                .map(volume -> new Place(volume, path.substring(top.apply(volume).length())))
                .min(Comparator.comparingInt(place -> place.inside().length()));
    }

    private static String normalized(String path) {
        List<String> names =
                Splitter.on('/').omitEmptyStrings().splitToStream(path).filter(name -> !name.equals(".")).toList();
        if (names.contains("..") || path.contains("\0")) {
            throw Refusal.precondition("give a path without '..', as 'osmia volume files' lists it").exception();
        }
        return (path.startsWith("/") ? "/" : "") + String.join("/", names);
    }

    private RefusedException missing(String path) {
        return Refusal
                .precondition("backup " + backup.getId() + " has no file or folder " + path + " in a volume; it has "
                        + String.join(", ", shown.values()) + ", and 'osmia volume files' lists their files")
                .exception();
    }
}
