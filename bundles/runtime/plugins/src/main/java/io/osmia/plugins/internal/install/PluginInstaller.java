package io.osmia.plugins.internal.install;

import io.osmia.model.PluginImpacts;
import io.osmia.plugins.internal.framework.BundleInstaller;
import io.osmia.plugins.internal.framework.PluginNames;
import io.osmia.plugins.internal.framework.TimeLimit.Failure;
import io.osmia.plugins.internal.framework.TrialReport;
import io.osmia.plugins.internal.install.InstallOutcome.Installed;
import io.osmia.plugins.internal.install.InstallOutcome.PassedOver;
import io.osmia.plugins.internal.install.InstallOutcome.Refused;
import io.osmia.plugins.internal.install.InstallOutcome.Unchanged;
import io.osmia.plugins.internal.jar.PluginJar;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the installed plugins equal to the jars in the folders. Callers hold the lock for changes and for reads that
 * must be consistent; any thread may read the table.
 *
 * <p>A jar that is incomplete, is no plugin or does not resolve is refused with a reason, and the installed version
 * stays.
 */
public final class PluginInstaller {

    private static final Logger LOG = LoggerFactory.getLogger(PluginInstaller.class);

    private final FoundJars found;
    private final BundleInstaller installer;
    private final InstallGate gate;
    private final JarOrigins origins;
    private final RollbackCopies kept;
    private final InstallRetries retries;
    private final RefusedUpdates refusedUpdates;
    private final ReentrantLock changing = new ReentrantLock();
    private boolean remembered;

    /** The report of the command for which the folders are just being scanned, by the bundle name of its plugin. */
    private Map<String, TrialReport> commanded = Map.of();

    /** The jar that is active, by symbolic name. */
    private final SortedMap<String, PluginJar> active = new TreeMap<>();

    /** Bundle names whose active jar was deleted, but stays active because its replacement was refused. */
    private final Set<String> orphaned = new HashSet<>();

    /** Bundle names of the plugins that were asked for. Other shipped add-ons count as active, and are not started. */
    private final Set<String> demanded = new HashSet<>();

    private volatile List<PluginStatus> table = List.of();

    /**
     * @param origins the node's own jars that were active before the framework's restart
     * @param kept copies for rollbacks
     */
    public PluginInstaller(JarFolders folders, InstallGate gate, BundleInstaller installer, JarOrigins origins,
            RollbackCopies kept) {
        this(folders, gate, installer, origins, kept, new InstallRetries(System::nanoTime));
    }

    /** @param retries schedules retries of installations after a temporary failure */
    public PluginInstaller(
            JarFolders folders, InstallGate gate, BundleInstaller installer, JarOrigins origins, RollbackCopies kept,
            InstallRetries retries) {
        this.kept = kept;
        this.refusedUpdates = new RefusedUpdates(kept.folder());
        this.found = new FoundJars(folders);
        this.gate = gate;
        this.installer = installer;
        this.origins = origins;
        this.retries = retries;
    }

    /** All plugins, as of the last scan. */
    public List<PluginStatus> table() {
        return table;
    }

    public void lock() {
        changing.lock();
    }

    public void unlock() {
        changing.unlock();
    }

    /** The active jar of that bundle name. */
    public Optional<PluginJar> active(String symbolicName) {
        return Optional.ofNullable(active.get(symbolicName));
    }

    /** The jar of that bundle name that was active before and is kept. */
    public Optional<PluginJar> former(String symbolicName) {
        return kept.formerOf(symbolicName);
    }

    /** The jar of that bundle name that came with the distribution; it may have been refused. */
    public Optional<PluginJar> shipped(String symbolicName) {
        return found.shipped(symbolicName);
    }

    /** The bundle name for a plugin's name or bundle name. */
    public Optional<String> symbolicName(String name) {
        return active.values().stream()
                .filter(jar -> jar.name().equals(name) || jar.symbolicName().equals(name))
                .map(PluginJar::symbolicName)
                .findFirst()
                .or(() -> name.matches("[A-Za-z0-9._-]+") ? former(name).map(PluginJar::symbolicName)
                        : Optional.empty());
    }

    /** Why the jar does not fit this node. */
    public Optional<String> objection(PluginJar jar) {
        return gate.objection(jar);
    }

    /** Loads the shipped add-ons that match. Takes the lock only if one of them is not loaded yet. */
    public void load(Predicate<PluginJar> wanted) {
        List<String> names = table.stream()
                .filter(line -> line.state() == PluginStatus.State.ACTIVE && line.bundle() == BundleInstaller.NO_BUNDLE)
                .flatMap(line -> line.jar().stream()).filter(wanted).map(PluginJar::symbolicName).toList();
        if (names.isEmpty()) {
            return;
        }
        lock();
        try {
            if (demanded.addAll(names) && !installer.isEnding()) {
                apply();
            }
        } finally {
            unlock();
        }
    }

    /**
     * Runs {@link BundleInstaller#reconfigure} for the plugin of this name, if the node has it.
     *
     * @return why the settings were taken back
     */
    public Optional<String> reconfigure(String name, Runnable apply, Runnable undo, TrialReport report) {
        lock();
        try {
            load(jar -> jar.name().equals(name));
            return symbolicName(name).flatMap(this::active)
                    .flatMap(jar -> installer.reconfigure(jar, apply, undo, report))
                    .map(Failure::failure);
        } finally {
            unlock();
        }
    }

    private boolean isDormant(PluginJar jar) {
        return jar.isLoadedOnDemand() && !demanded.contains(jar.symbolicName());
    }

    /** Makes the next scan read the file again. */
    public void forget(Path file) {
        found.forget(file);
    }

    /**
     * Scans the folders once and applies the changes.
     *
     * @return the outcome for each file; empty when nothing has changed or the node is stopping
     */
    public Map<Path, InstallOutcome> look() throws IOException {
        lock();
        try {
            return lookNow();
        } finally {
            unlock();
        }
    }

    /** Scans the folders after a command has changed a jar of this bundle name. */
    Map<Path, InstallOutcome> look(String symbolicName, TrialReport report) throws IOException {
        commanded = Map.of(symbolicName, report);
        try {
            return look();
        } finally {
            commanded = Map.of();
        }
    }

    /** Why the jar would be refused in place of the active one. */
    Optional<String> dryRun(PluginJar jar, TrialReport report) {
        PluginJar former = active.get(jar.symbolicName());
        return jar.sameAs(former) ? Optional.empty()
                : installer.install(jar, isNew(jar), former, () -> takesUsedName(jar, former), report)
                        .map(Failure::failure);
    }

    void tryRemoval(PluginJar jar, TrialReport report) {
        installer.tryRemoval(jar, report);
    }

    /** A new jar in the folder is refused as by a command. One that was active before only gets a warning in the log. */
    private TrialReport reportFor(PluginJar jar, boolean replaces) {
        boolean isTried = !jar.shipped() && (replaces || isNew(jar));
        TrialReport report = replaces ? TrialReport.of(false, isNew(jar)) : TrialReport.refusingStops(false, true);
        return commanded.getOrDefault(jar.symbolicName(), isTried ? report : TrialReport.untried());
    }

    private Map<Path, InstallOutcome> lookNow() throws IOException {
        boolean changed = found.look() || !remembered;
        if (!remembered) {
            resume();
            remembered = true;
        }
        List<Path> again = retries.takeDue();
        again.forEach(found::admit);
        boolean due = changed || !again.isEmpty() || !stopped().isEmpty() || !stray().isEmpty();
        if (!due || installer.isEnding()) {
            return Map.of();
        }
        Map<Path, InstallOutcome> verdicts = apply();
        refusedUpdates.retain(found.own().stream().filter(jar -> !jar.sameAs(active.get(jar.symbolicName()))).toList());
        return verdicts;
    }

    /** Restores what was active and what was refused before the node's restart. */
    private void resume() throws IOException {
        origins.read().stream().filter(installer::resume).forEach(jar -> active.put(jar.symbolicName(), jar));
        for (PluginJar jar : found.own()) {
            Optional<String> why = refusedUpdates.reason(jar);
            if (why.isPresent()) {
                found.refuse(jar, why.get() + "; 'touch' the file to have it tried again");
                kept.currentOf(jar.symbolicName()).ifPresent(copy -> resumeFrom(copy, jar));
            }
        }
    }

    /** The refused jar may have replaced the active one in the folder, and an upgrade of Osmia empties the framework's cache. */
    private void resumeFrom(PluginJar copy, PluginJar refused) {
        if (installer.install(copy, false, null, Optional::empty, TrialReport.untried()).isEmpty()) {
            active.put(copy.symbolicName(), copy.formerlyAt(refused.file()));
        }
    }

    /**
     * Installed bundles without an active jar. This includes a bundle that exceeded its time limit, once it has
     * stopped.
     */
    private List<Bundle> stray() {
        Set<String> locations = active.values().stream().filter(jar -> !isDormant(jar)).map(PluginJar::location)
                .collect(Collectors.toSet());
        return installer.installed().stream()
                .filter(bundle -> !locations.contains(bundle.getLocation()))
                .toList();
    }

    /** Plugins that should run and do not: the framework may fail to start one while it is busy with others. */
    private List<PluginJar> stopped() {
        return active.values().stream().filter(jar -> !isDormant(jar) && !installer.isActive(jar)).toList();
    }

    private Map<Path, InstallOutcome> apply() {
        stopped().forEach(jar -> active.remove(jar.symbolicName()));
        Map<Path, InstallOutcome> verdicts = new HashMap<>();
        Set<String> refused = new HashSet<>();
        boolean again;
        do {
            again = false;
            for (PluginJar jar : found.overlay().chosen().values()) {
                InstallOutcome verdict = install(jar);
                verdicts.putIfAbsent(jar.file(), verdict); // the next round would report an installed jar as unchanged
                if (verdict instanceof Refused) {
                    refused.add(jar.symbolicName());
                    again = true; // the next jar of this name gets its turn
                }
            }
        } while (again);
        if (!installer.isEnding()) { // a plugin that failed to start during shutdown must not be removed
            dropAbsent(refused);
            origins.write(active.values());
            table = new PluginTable(found.examined(), active, found.overlay(),
                    jar -> isDormant(jar) ? BundleInstaller.NO_BUNDLE : installer.bundle(jar), kept).lines();
        }
        found.examined().forEach((file, look) -> verdicts.computeIfAbsent(file, any -> notTried(look)));
        return verdicts;
    }

    private InstallOutcome notTried(ExaminedJar look) {
        @Nullable String refusal = look.refusal();
        if (refusal != null) {
            return new Refused(refusal);
        }
        PluginJar jar = Objects.requireNonNull(look.jar());
        PluginJar front = active.getOrDefault(jar.symbolicName(), jar);
        return active.containsKey(jar.symbolicName()) && front.sameAs(jar) ? new Unchanged()
                : new PassedOver("another jar of the folder takes precedence: " + front.file() + "; delete that file");
    }

    /**
     * Activates a jar if it passes all checks. Every installation goes through here, by command or by copying a file.
     */
    private InstallOutcome install(PluginJar jar) {
        @Nullable PluginJar former = active.get(jar.symbolicName());
        if (former != null && former.sameAs(jar)) {
            active.put(jar.symbolicName(), jar); // a jar from JarOrigins lacks its headers
            return new Unchanged();
        }
        if (former != null && found.isRefused(former.file())) {
            return new PassedOver("the former content of " + former.file() + " stays");
        }
        if (former == null && isDormant(jar)) {
            active.put(jar.symbolicName(), jar);
            return new Installed();
        }
        demanded.add(jar.symbolicName());
        TrialReport report = reportFor(jar, former != null);
        Optional<String> misfit = gate.objection(jar);
        Optional<Failure> refusal = misfit
                .map(why -> new Failure(why, false))
                .or(() -> installer.install(jar, isNew(jar), former, () -> takesUsedName(jar, former),
                        report));
        if (refusal.isEmpty()) {
            report.impacts().forEach(impact -> LOG.warn("plugin {}: {}", jar, PluginImpacts.text(impact)));
            activated(jar, former);
            return new Installed();
        }
        if (installer.isEnding()) {
            return new PassedOver("this node is being stopped");
        }
        String why = refusal.get().failure() + again(jar, refusal.get(), former != null);
        LOG.warn("plugin {} is refused: {}; the installed plugins are unchanged", jar, why);
        if (former != null && misfit.isEmpty() && isNew(jar) && !refusal.get().temporary()) {
            refusedUpdates.add(jar, why);
        }
        found.refuse(jar, why);
        return new Refused(why);
    }

    /**
     * A jar that was active before skips the checks: it must come back after an upgrade or a rollback, even if they are
     * stricter now. After its removal it is checked again, because objects may have come to depend on its names.
     */
    private boolean isNew(PluginJar jar) {
        boolean removed = !active.containsKey(jar.symbolicName()) && kept.wasRemoved(jar.symbolicName());
        return !jar.shipped() && (removed || !kept.has(jar));
    }

    /** An update may keep the names that its former version has taken. */
    private Optional<String> takesUsedName(PluginJar jar, @Nullable PluginJar former) {
        return installer.names().clashes(jar, active.values()).stream()
                .filter(clash -> former == null || installer.names().clashes(former, active.values()).stream()
                        .noneMatch(old -> old.text().equals(clash.text())))
                .flatMap(clash -> gate.objection(clash).stream()).findFirst();
    }

    /** The names that the node's own active jars share with other plugins. Needs no lock, and may call plugins. */
    public List<PluginNames.Clash> clashes() {
        List<PluginJar> jars = table.stream().filter(line -> line.state() == PluginStatus.State.ACTIVE)
                .flatMap(line -> line.jar().stream()).toList();
        return jars.stream().filter(jar -> !jar.shipped()).flatMap(jar -> installer.names().clashes(jar, jars).stream())
                .toList();
    }

    /** Why the active plugin of this name is never called. Needs no lock. */
    public Optional<String> whyUnused(String name) {
        return table.stream().filter(line -> line.state() == PluginStatus.State.ACTIVE && line.name().equals(name))
                .flatMap(line -> line.jar().stream()).findFirst().flatMap(installer::whyUnused);
    }

    private void activated(PluginJar jar, @Nullable PluginJar former) {
        retries.forget(jar.file());
        active.put(jar.symbolicName(), jar);
        orphaned.remove(jar.symbolicName());
        keep(jar, former);
        if (former == null) {
            LOG.info("plugin {} is active", jar);
        } else {
            LOG.info("plugin {} is active in place of {}", jar,
                    jar.version().equals(former.version()) ? "another build of the same version" : former);
        }
    }

    /** Schedules a retry after a temporary failure, and returns the text that announces it. */
    private String again(PluginJar jar, Failure refusal, boolean replaces) {
        @Nullable Duration pause = refusal.temporary() ? retries.failed(jar.file(), replaces) : null;
        if (pause == null) {
            retries.forget(jar.file());
            return "";
        }
        return "; it is tried again in " + pause.toSeconds() + " s";
    }

    private void keep(PluginJar jar, @Nullable PluginJar former) {
        if (!jar.shipped()) {
            if (former != null && former.shipped()) {
                kept.forgetFormer(jar.symbolicName());
            }
            kept.activated(jar);
        } else if (former != null && !former.shipped()) {
            kept.removed(jar.symbolicName());
        }
    }

    /**
     * Removes the bundles whose jars are gone. A bundle stays while its file is refused, because the file may be half
     * written. It also stays when its file is gone and the replacement was refused.
     *
     * @param refused bundle names of the jars that this scan has refused
     */
    private void dropAbsent(Set<String> refused) {
        Set<String> wanted = found.overlay().chosen().keySet();
        orphaned.retainAll(found.names());
        for (PluginJar jar : List.copyOf(active.values())) {
            if (wanted.contains(jar.symbolicName()) || found.isRefused(jar.file())) {
                continue;
            }
            if (refused.contains(jar.symbolicName()) || orphaned.contains(jar.symbolicName())) {
                orphaned.add(jar.symbolicName());
            } else {
                active.remove(jar.symbolicName());
                kept.removed(jar.symbolicName());
                LOG.info("plugin {} is removed", jar);
            }
        }
        installer.remove(stray());
    }
}
