package io.osmia.plugins.internal.install;

import io.osmia.os.DurableFiles;
import io.osmia.plugins.internal.framework.TrialReport;
import io.osmia.plugins.internal.jar.JarReader;
import io.osmia.plugins.internal.jar.NotAPlugin;
import io.osmia.plugins.internal.jar.PluginJar;
import io.osmia.roles.ExecutorExchange;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Carries out plugin commands: writes or deletes a jar in the node's own folder, then runs the same scan as for a jar
 * that was copied there. A refused change leaves the folder as it was.
 */
public final class FolderChanges {

    /** Prefix of uploads. Scans skip hidden files. */
    private static final String INCOMING = ".incoming-";

    /** The outcome for a jar that the scan skipped, which only happens while the node stops. */
    private static final InstallOutcome STOPPING = new InstallOutcome.PassedOver("this node is being stopped");

    private final PluginInstaller plugins;
    private final Path own;
    private final Supplier<Optional<ExecutorExchange>> worker;

    /** @param own the node's folder of plugins */
    public FolderChanges(PluginInstaller plugins, Path own, Supplier<Optional<ExecutorExchange>> worker) {
        this.plugins = plugins;
        this.own = own;
        this.worker = worker;
    }

    /** Deletes the uploads that were incomplete when the node was killed. */
    public void deleteUploads() throws IOException {
        try (DirectoryStream<Path> uploads = Files.newDirectoryStream(own, INCOMING + "*")) {
            for (Path upload : uploads) {
                Files.deleteIfExists(upload);
            }
        }
    }

    /**
     * The result of a change, or of its dry run.
     *
     * @param formerVersion the version that was active before; empty when there was none, or the same jar
     * @param version the active version now; empty when there is none
     */
    public record Change(String name, String kind, String formerVersion, String version, int workloads) {}

    /** Creates an empty file for an upload. */
    public Path incoming() throws IOException {
        return Files.createTempFile(own, INCOMING, ".jar");
    }

    /**
     * Installs an uploaded jar and deletes the upload. With {@code update} a plugin of its name must be installed,
     * otherwise none may be.
     */
    public Change install(Path incoming, boolean update, TrialReport report) throws ChangeRefused, IOException {
        try {
            PluginJar read = JarReader.read(incoming, false);
            plugins.lock();
            try {
                Optional<PluginJar> former = plugins.active(read.symbolicName());
                checkPresence(read, former, update);
                return replace(read, former, incoming, report);
            } finally {
                plugins.unlock();
            }
        } catch (NotAPlugin e) {
            throw ChangeRefused.because("the jar is refused: " + e.getMessage());
        } finally {
            Files.deleteIfExists(incoming);
        }
    }

    private static void checkPresence(PluginJar jar, Optional<PluginJar> former, boolean update) throws ChangeRefused {
        if (former.isPresent() && !update) {
            throw ChangeRefused.because("plugin " + jar.name() + " " + former.get().version()
                    + " is installed already; use 'osmia plugin update'");
        }
        if (former.isEmpty() && update) {
            throw ChangeRefused.because("no plugin with the bundle name " + jar.symbolicName()
                    + " is installed; use 'osmia plugin install'");
        }
    }

    private Change replace(PluginJar jar, Optional<PluginJar> former, Path incoming, TrialReport report)
            throws ChangeRefused, IOException {
        Optional<String> objection = objection(jar, report);
        if (objection.isPresent()) {
            throw refused(jar, objection.get());
        }
        if (!report.isDryRun()) {
            Path target = former.filter(active -> !active.shipped()).map(PluginJar::file)
                    .orElseGet(() -> own.resolve(jar.symbolicName() + ".jar"));
            byte @Nullable [] before = content(target);
            DurableFiles.sync(incoming);
            DurableFiles.moveInto(incoming, target);
            Optional<String> obstacle =
                    plugins.look(jar.symbolicName(), report).getOrDefault(target, STOPPING).obstacle();
            if (obstacle.isPresent()) {
                restore(target, before);
                plugins.look();
                throw refused(jar, obstacle.get());
            }
        }
        return change(jar, former.filter(active -> !active.sameAs(jar)), jar.version().toString());
    }

    private Optional<String> objection(PluginJar jar, TrialReport report) {
        return plugins.objection(jar).or(() -> report.isDryRun() ? plugins.dryRun(jar, report) : Optional.empty());
    }

    private static ChangeRefused refused(PluginJar jar, String why) {
        return ChangeRefused.because("plugin " + jar.name() + " " + jar.version() + " is refused: " + why);
    }

    private static byte @Nullable [] content(Path file) throws IOException {
        return Files.exists(file) ? Files.readAllBytes(file) : null;
    }

    private static void restore(Path target, byte @Nullable [] before) throws IOException {
        if (before == null) {
            DurableFiles.delete(target);
        } else {
            DurableFiles.write(target, before);
        }
    }

    /** Restores the previous version of the plugin. */
    public Change rollback(String name, TrialReport report) throws ChangeRefused, IOException {
        plugins.lock();
        try {
            String symbolicName = plugins.symbolicName(name).orElseThrow(() -> ChangeRefused.unknown(name));
            Optional<PluginJar> active = plugins.active(symbolicName);
            Optional<PluginJar> former = plugins.former(symbolicName);
            if (former.isPresent()) {
                Path incoming = incoming();
                try {
                    Files.copy(former.get().file(), incoming, StandardCopyOption.REPLACE_EXISTING);
                    return replace(JarReader.read(incoming, false), active, incoming, report);
                } finally {
                    Files.deleteIfExists(incoming);
                }
            }
            if (active.filter(jar -> !jar.shipped()).isPresent() && plugins.shipped(symbolicName).isPresent()) {
                return drop(active.get(), report);
            }
            throw ChangeRefused
                    .because("there is no previous version of plugin " + name + " on this node to roll back to");
        } catch (NotAPlugin e) {
            throw ChangeRefused.because("the previous jar of plugin " + name + " cannot be used: " + e.getMessage());
        } finally {
            plugins.unlock();
        }
    }

    /** Removes the node's own jar, also a refused one. A shipped jar of the same name becomes active again. */
    public Change remove(String name, TrialReport report, boolean force) throws ChangeRefused, IOException {
        plugins.lock();
        try {
            Optional<PluginJar> known = plugins.symbolicName(name).flatMap(plugins::active);
            if (known.isEmpty()) {
                return removeRefused(name, report);
            }
            PluginJar active = known.get();
            if (active.shipped()) {
                throw ChangeRefused
                        .because("plugin " + name
                                + " came with the distribution and cannot be removed; replace it with another"
                                + " version with 'osmia plugin update'");
            }
            int workloads = workloads(active);
            if (workloads > 0 && !force && plugins.shipped(active.symbolicName()).isEmpty()) {
                throw ChangeRefused
                        .because("plugin " + name + " manages " + workloads + " workloads of this node; stop them,"
                                + " or use --force: they keep running until another executor takes them over");
            }
            return drop(active, report);
        } finally {
            plugins.unlock();
        }
    }

    private Change removeRefused(String name, TrialReport report) throws ChangeRefused, IOException {
        PluginStatus refused = plugins.table().stream()
                .filter(line -> line.state() == PluginStatus.State.REFUSED)
                .filter(line -> line.name().equals(name) && line.file().startsWith(own))
                .findFirst()
                .orElseThrow(() -> ChangeRefused.unknown(name));
        if (!report.isDryRun()) {
            DurableFiles.delete(refused.file());
            plugins.look();
        }
        return new Change(name, refused.kind(), refused.version(), "", 0);
    }

    private Change drop(PluginJar active, TrialReport report) throws ChangeRefused, IOException {
        Optional<PluginJar> behind = plugins.shipped(active.symbolicName());
        if (behind.isPresent()) {
            Optional<String> objection = objection(behind.get(), report);
            if (objection.isPresent()) {
                throw ChangeRefused
                        .because("version " + behind.get().version()
                                + ", which would become active again, is not compatible: "
                                + objection.get());
            }
        }
        if (behind.isEmpty()) {
            plugins.tryRemoval(active, report);
        }
        if (!report.isDryRun()) {
            takeAway(active, behind, report);
        }
        Optional<PluginJar> former = Optional.of(active).filter(jar -> !jar.sameAs(behind.orElse(null)));
        return change(active, former, behind.map(jar -> jar.version().toString()).orElse(""));
    }

    private void takeAway(PluginJar active, Optional<PluginJar> behind, TrialReport report)
            throws ChangeRefused, IOException {
        byte @Nullable [] before = content(active.file());
        DurableFiles.delete(active.file());
        Map<Path, InstallOutcome> verdicts = lookAnew(active, behind, report);
        boolean stays = plugins.active(active.symbolicName())
                .filter(now -> now.file().equals(active.file())).isPresent();
        if (stays) {
            String why = behind
                    .map(jar -> "version " + jar.version() + ", which would become active again, is refused: "
                            + verdicts.getOrDefault(jar.file(), STOPPING).obstacle()
                                    .orElse("another jar takes precedence"))
                    .orElse("another jar of its name, which would become active instead, is refused");
            if (before != null) {
                DurableFiles.write(active.file(), before);
                lookAnew(active, behind, TrialReport.untried());
            }
            throw ChangeRefused.because(why);
        }
    }

    /** Scans the folders, and retries the shipped jar even if it was refused before. */
    private Map<Path, InstallOutcome> lookAnew(PluginJar active, Optional<PluginJar> behind, TrialReport report)
            throws IOException {
        behind.map(PluginJar::file).ifPresent(plugins::forget);
        return plugins.look(active.symbolicName(), report);
    }

    private Change change(PluginJar jar, Optional<PluginJar> former, String version) {
        String before = former.map(active -> active.version().toString()).orElse("");
        return new Change(jar.name(), jar.kind(), before, version, former.map(this::workloads).orElse(0));
    }

    private int workloads(PluginJar jar) {
        String kind = jar.declared().executor();
        return kind.isEmpty() ? 0 : worker.get().map(here -> here.workloads(kind)).orElse(0);
    }
}
