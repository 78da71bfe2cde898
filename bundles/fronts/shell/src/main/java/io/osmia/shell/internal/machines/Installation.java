package io.osmia.shell.internal.machines;

import io.osmia.model.Sha256;
import io.osmia.shell.internal.command.Failure;
import io.osmia.text.FileErrors;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What one machine gets.
 *
 * @param file Osmia's package or archive; null if the machine keeps what it has
 * @param packages those of its system
 */
record Installation(Machine machine, @Nullable Path file, List<String> packages) {

    /** For a machine that is to become a node. */
    static Installation forNode(Machine machine, List<Path> files, boolean wireGuard) {
        boolean apt = machine.has("apt-get");
        Map<String, String> byProgram =
                new TreeMap<>(
                        Map.of("ip", apt ? "iproute2" : "iproute", "nft", "nftables", "rsync", "rsync", "tar", "tar"));
        if (apt) {
            byProgram.put("restic", "restic"); // RHEL has none
        }
        if (wireGuard) {
            byProgram.put("wg", "wireguard-tools");
        }
        if (!machine.has("podman")) {
            byProgram.put("dockerd", apt ? "docker.io" : "podman");
        }
        byProgram.keySet().removeIf(machine::has);
        if (!byProgram.isEmpty() && !apt && !machine.has("dnf")) {
            throw machine
                    .refusal("has neither apt nor dnf; install " + String.join(", ", byProgram.values()) + " there");
        }
        boolean isInstalled = machine.has("package") || machine.has("archive");
        boolean keepsItsOwn =
                isInstalled && (machine.identity().isPresent() || files.stream().noneMatch(one -> fits(one, machine)));
        return new Installation(machine, keepsItsOwn ? null : choose(machine, files), List.copyOf(byProgram.values()));
    }

    static Installation forUpgrade(Machine machine, List<Path> files) {
        if (!machine.has("package") && !machine.has("archive")) {
            throw machine.refusal("has Osmia neither as a package nor in /opt/osmia; upgrade this cluster by hand");
        }
        return new Installation(machine, choose(machine, files), List.of());
    }

    /** The packages and archives in the first of these folders that has any. */
    static List<Path> filesIn(List<Path> folders) {
        return folders.stream()
                .map(folder -> Stream.ofNullable(folder.toAbsolutePath().toFile().list()).flatMap(Stream::of)
                        .filter(name -> name.matches("osmia(_.*)?\\.deb|osmia-.*-linux-.*\\.tar\\.gz")).sorted()
                        .map(folder::resolve).toList())
                .filter(found -> !found.isEmpty()).findFirst().orElse(List.of());
    }

    static List<Path> checked(List<Path> files) {
        for (Path file : files) {
            if (!Files.isRegularFile(file) || !Files.isReadable(file)
                    || !file.toString().matches("(?s).*\\.(deb|tar\\.gz)")) {
                throw Failure.usage(file + " is no readable .deb or .tar.gz; name Osmia's package or its archive");
            }
        }
        return files;
    }

    private static Path choose(Machine machine, List<Path> files) {
        List<Path> fitting = files.stream().filter(file -> fits(file, machine)).toList();
        if (fitting.size() == 1) {
            return fitting.getFirst();
        }
        String wanted = machine.takesPackage() ? "the package osmia.deb"
                : "the archive with Java, osmia-VERSION-linux-" + machine.cpu() + ".tar.gz";
        throw machine.refusal("runs " + machine.system() + ", and needs " + wanted + "; give the command "
                + (fitting.isEmpty() ? "that file" : "only one of " + fitting));
    }

    /** A machine that runs from an archive may have a Java of its own. */
    private static boolean fits(Path file, Machine machine) {
        String name = String.valueOf(file.getFileName());
        if (machine.takesPackage()) {
            return name.endsWith(".deb");
        }
        return name.contains("-linux-") ? name.endsWith("-linux-" + machine.cpu() + ".tar.gz")
                : name.endsWith(".tar.gz") && machine.has("archive");
    }

    /** Empty if there is nothing to install. */
    String text() {
        return Stream.concat(Stream.ofNullable(file).map(one -> String.valueOf(one.getFileName())), packages.stream())
                .collect(Collectors.joining(", "));
    }

    /** Returns false if the machine had that build of Osmia. */
    boolean run() {
        if (file == null) {
            return run(InputStream.nullInputStream(), "none", "");
        }
        try (DigestInputStream measured = new DigestInputStream(Files.newInputStream(file), Sha256.newDigest());
                InputStream content = Files.newInputStream(file)) {
            measured.transferTo(OutputStream.nullOutputStream());
            return run(content, machine.takesPackage() ? "deb" : "archive",
                    HexFormat.of().formatHex(measured.getMessageDigest().digest()));
        } catch (IOException e) {
            throw Failure.refused(FileErrors.text(file, e));
        }
    }

    private boolean run(InputStream content, String kind, String checksum) {
        ByteArrayOutputStream output = new ByteArrayOutputStream();
        machine.ssh().run(content, output, "install",
                Stream.concat(Stream.of(kind, checksum), packages.stream()).toArray(String[]::new));
        return !output.toString(StandardCharsets.UTF_8).contains("unchanged");
    }
}
