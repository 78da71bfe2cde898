package io.osmia.monitoring.internal;

import io.osmia.api.notification.Problem;
import io.osmia.api.notification.ProblemReports;
import io.osmia.roles.Clock;
import io.osmia.roles.JoinAttempts;
import io.osmia.roles.Leadership;
import io.osmia.roles.Membership;
import io.osmia.roles.PluginFaults;
import io.osmia.roles.PoolUsage;
import io.osmia.roles.loops.Ticker;
import io.osmia.store.BackupOrigin;
import io.osmia.store.Store;
import io.osmia.store.StoreLimits;
import io.osmia.store.teams.TeamScope;
import io.osmia.wire.osmia.Concern;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;
import org.osgi.service.component.annotations.ReferencePolicyOption;

/** On the leader: records the problems each second, and looks for those that no commit announces. */
@Component(service = ProblemKeeper.class, immediate = true)
public final class ProblemKeeper {

    /** Problem: a plugin of the leader hangs, or keeps failing. */
    private static final String PLUGIN_SET_ASIDE = "plugin-set-aside";

    private static final String PLUGINS = "plugins-set-aside";
    private static final Duration OUTDATED = Duration.ofMinutes(2);
    private static final int TICKS_PER_POLL = 5;

    /** After this many ticks, the problems of sources that have not reported to this leader end. */
    private static final int TICKS_FOR_SOURCES = 120;

    @Reference(cardinality = ReferenceCardinality.MULTIPLE, policy = ReferencePolicy.DYNAMIC, policyOption = ReferencePolicyOption.GREEDY)
    volatile List<PluginFaults> faults = List.of();

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC, policyOption = ReferencePolicyOption.GREEDY)
    volatile @Nullable PoolUsage pools;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC, policyOption = ReferencePolicyOption.GREEDY)
    volatile @Nullable JoinAttempts joins;

    private final BundleContext context;
    private final long term;
    private final Store store;
    private final Clock clock;
    private final Membership membership;
    private final LiveOverview overview;
    private final ReportedProblems reported;
    private final Ticker ticker;
    private volatile @Nullable List<Concern> problems;

    private volatile long listedAt;

    // only for the ticker's thread
    private final ProblemLedger ledger;
    private final FlappingNodes flapping;
    private final UnjoinedManagers unjoined;
    private final CapacityProblems capacity;
    private final ContestedRoles roles;
    private final InvalidLabels labels = new InvalidLabels();
    private final SlowCatchUps catchUps = new SlowCatchUps();
    private final ProblemLog log = new ProblemLog();
    private final CertificateProblems certificates = new CertificateProblems();
    private @Nullable CompletableFuture<PoolUsage.Pools> measurement;
    private long ticks;

    /** By the id of a bundle. Felix copies all headers for each question. */
    private final Map<Long, Boolean> isPlugin = new HashMap<>();

    @Activate
    public ProblemKeeper(BundleContext context, @Reference Leadership leadership, @Reference Store store,
            @Reference Clock clock, @Reference Membership membership,
            @Reference LiveOverview overview, @Reference ReportedProblems reported) {
        this.context = context;
        this.term = leadership.term();
        this.store = store;
        this.clock = clock;
        this.membership = membership;
        this.overview = overview;
        this.reported = reported;
        ledger = new ProblemLedger(store.view(), clock.now());
        flapping = new FlappingNodes(store.view());
        unjoined = new UnjoinedManagers(store.view());
        capacity = new CapacityProblems(store.view());
        roles = new ContestedRoles(store.view());
        ticker = new Ticker("problems", Duration.ofSeconds(1), this::tick);
    }

    private void tick() {
        if (ticks++ % TICKS_PER_POLL == 0) {
            reported.report("certificates", certificates.find(store.view(), clock.now()));
            reported.report("flapping", flapping.find(store.view(), clock.now()));
            reported.report("addresses", AddressProblems.find(store.view(), membership.members()));
            reported.report("ports", PortProblems.find(store.view()));
            reported.report("roles", roles.find(store.view(), clock.now()));
            reported.report("labels", labels.find(store.view()));
            reported.report("bundles", BundleProblems.find(store.view()));
            reported.report("rehearsal",
                    BackupOrigin.isRehearsal(store.view()) ? List.of(ProblemRules.IN_REHEARSAL) : List.of());
            if (joins instanceof JoinAttempts attempts) {
                reported.report("raft-joins",
                        unjoined.find(store.view(), membership.members(), attempts, membership.catchUps()));
            }
            reported.report("catch-ups", catchUps.find(store.view(), membership.members(), membership.catchUps()));
            reportCapacity();
        }
        reportPlugins();
        List<Concern> present = overview.problems(TeamScope.ALL);
        if (ticks > TICKS_FOR_SOURCES) {
            present.forEach(problem -> reported.endIfSilent(problem.getSource()));
        }
        ProblemLedger.Step step = ledger.step(present, store.view(), clock.now());
        // Before the write, so that a leader with a full disk still sends alerts.
        listedAt = System.nanoTime();
        problems = step.problems();
        step.ended().forEach(flapping::ended);
        log.problems(step, store.view(), clock.now());
        if (!step.edits().isEmpty()) {
            store.batch(term, step.edits());
        }
    }

    /** Uses the measurement of the last poll, so that a busy allocator delays no alert. */
    private void reportCapacity() {
        if (measurement instanceof CompletableFuture<PoolUsage.Pools> last && last.isDone()) {
            measurement = null;
            reported.report("capacity", capacity.find(store.view(), StoreLimits.ofThisProcess(), last.join()));
        }
        if (measurement == null && pools instanceof PoolUsage present) {
            measurement = present.measure();
        }
    }

    /** A new leader needs some calls to find a faulty plugin again. Until then the former leader's problems stand. */
    private void reportPlugins() {
        List<Problem> found = Stream.of(context.getBundles()).flatMap(this::setAside).toList();
        if (!found.isEmpty() || reported.bySource().containsKey(PLUGINS)) {
            reported.report(PLUGINS, found);
        }
    }

    private Stream<Problem> setAside(Bundle bundle) {
        if (!isPlugin.computeIfAbsent(bundle.getBundleId(), _ -> bundle.getHeaders("").get("Osmia-Plugin") != null)) {
            return Stream.empty();
        }
        return faults.stream().flatMap(host -> host.trouble(bundle.getBundleId()).stream())
                .filter(trouble -> !reported.hasCause(trouble)) // a failed controller has a problem of its own
                .limit(1)
                .map(trouble -> Problem
                        .warning(PLUGIN_SET_ASIDE, "plugin", "", bundle.getSymbolicName(),
                                "The plugin fails: " + trouble)
                        .next("Replace the plugin, or roll it back.", "osmia plugin ls --all"));
    }

    /** The problems of the last tick, each with {@code since}; empty before the first, and when it is old, which stops the pings. */
    public Optional<List<Concern>> problems() {
        return Optional.ofNullable(problems).filter(_ -> System.nanoTime() - listedAt < OUTDATED.toNanos());
    }

    public long term() {
        return term;
    }

    public ProblemReports reports() {
        return reported;
    }

    @Deactivate
    void stop() {
        ticker.close();
    }
}
