package io.osmia.shell.internal.machines;

import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.machines.SystemPackages.Engine;
import io.osmia.shell.internal.ssh.Ssh;
import io.osmia.text.FileErrors;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What one machine gets.
 *
 * @param file Osmia's package or archive; null if the machine keeps what it has
 * @param packages those of its system
 */
record Installation(Machine machine, @Nullable PackageFile file, List<String> packages) {

    /** For a machine that is to become a node. */
    static Installation forNode(Machine machine, List<PackageFile> files, Engine engine, boolean wireGuard) {
        List<String> packages = new SystemPackages(machine).forNode(engine, wireGuard);
        boolean isInstalled = machine.has("package") || machine.has("archive");
        boolean keepsItsOwn =
                isInstalled && (machine.identity().isPresent() || files.stream().noneMatch(one -> fits(one, machine)));
        return new Installation(machine, keepsItsOwn ? null : missing(machine, files), packages);
    }

    static Installation forUpgrade(Machine machine, List<PackageFile> files) {
        if (!machine.has("package") && !machine.has("archive")) {
            throw machine.refusal("has Osmia neither as a package nor in /opt/osmia; upgrade this cluster by hand");
        }
        return new Installation(machine, missing(machine, files), new SystemPackages(machine).forUpgrade());
    }

    /** Null if the machine has this very file. Another build can have the same version. */
    private static @Nullable PackageFile missing(Machine machine, List<PackageFile> files) {
        return installed(machine, files).isPresent() ? null : choose(machine, files);
    }

    /** Since when the machine has its file among these. */
    static Optional<Instant> installed(Machine machine, List<PackageFile> files) {
        return machine.installed(choose(machine, files).checksum());
    }

    /** The packages and archives in the first of these folders that has any. */
    static List<PackageFile> filesIn(List<Path> folders) {
        return folders.stream()
                .map(folder -> Stream.ofNullable(folder.toAbsolutePath().toFile().list()).flatMap(Stream::of)
                        .filter(name -> name.matches("osmia(_.*)?\\.deb|osmia-.*-linux-.*\\.tar\\.gz")).sorted()
                        .map(folder::resolve).map(PackageFile::new).toList())
                .filter(found -> !found.isEmpty()).findFirst().orElse(List.of());
    }

    static List<PackageFile> checked(List<Path> files) {
        for (Path file : files) {
            if (!Files.isRegularFile(file) || !Files.isReadable(file)
                    || !file.toString().matches("(?s).*\\.(deb|tar\\.gz)")) {
                throw Failure.usage(file + " is not a readable .deb or .tar.gz file; name Osmia's package or its"
                        + " archive");
            }
        }
        return files.stream().map(PackageFile::new).toList();
    }

    private static PackageFile choose(Machine machine, List<PackageFile> files) {
        List<PackageFile> fitting = files.stream().filter(file -> fits(file, machine)).toList();
        if (fitting.size() == 1) {
            return fitting.getFirst();
        }
        String wanted = machine.takesPackage() ? "the package osmia.deb"
                : "the archive with Java, osmia-VERSION-linux-" + machine.cpu() + ".tar.gz";
        throw machine.refusal("runs " + machine.system() + ", and needs " + wanted + "; give the command "
                + (fitting.isEmpty() ? "that file" : "only one of " + fitting));
    }

    /** A machine that runs from an archive may have a Java of its own. */
    private static boolean fits(PackageFile file, Machine machine) {
        String name = file.name();
        if (machine.takesPackage()) {
            return name.endsWith(".deb");
        }
        return name.contains("-linux-") ? name.endsWith("-linux-" + machine.cpu() + ".tar.gz")
                : name.endsWith(".tar.gz") && machine.has("archive");
    }

    /** Empty if there is nothing to install. */
    String text() {
        return Stream.concat(Stream.ofNullable(file).map(PackageFile::name), packages.stream())
                .collect(Collectors.joining(", "));
    }

    void run(Ssh ssh) {
        if (file == null) {
            run(ssh, InputStream.nullInputStream(), "none", "");
            return;
        }
        try (InputStream content = Files.newInputStream(file.path())) {
            run(ssh, content, machine.takesPackage() ? "deb" : "archive", file.checksum());
        } catch (IOException e) {
            throw Failure.refused(FileErrors.text(file.path(), e));
        }
    }

    private void run(Ssh ssh, InputStream content, String kind, String checksum) {
        ssh.run(content, OutputStream.nullOutputStream(), "install",
                Stream.concat(Stream.of(kind, checksum), packages.stream()).toArray(String[]::new));
    }
}
