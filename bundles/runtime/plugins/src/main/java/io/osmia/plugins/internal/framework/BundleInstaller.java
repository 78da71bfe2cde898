package io.osmia.plugins.internal.framework;

import io.osmia.plugins.internal.framework.TimeLimit.Failure;
import io.osmia.plugins.internal.jar.JarReader;
import io.osmia.plugins.internal.jar.NotAPlugin;
import io.osmia.plugins.internal.jar.PluginJar;
import io.osmia.plugins.internal.jar.PluginKind;
import io.osmia.roles.ExecutorExchange;
import io.osmia.roles.PluginTrials;
import io.osmia.roles.loops.RunningTime;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleException;
import org.osgi.framework.Constants;
import org.osgi.framework.wiring.FrameworkWiring;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Installs plugin bundles in the framework. A new bundle is installed and resolved before the former one is removed.
 * Strategies and evaluators start before the former version stops, so there is no gap. An executor starts afterwards,
 * because two must not hold the same workloads: the worker hands the workloads over, and returns to the former executor
 * if the new one does not find them.
 */
public final class BundleInstaller {

    /** Stands for the id of a bundle that is not installed. */
    public static final long NO_BUNDLE = -1;

    private static final Logger LOG = LoggerFactory.getLogger(BundleInstaller.class);

    /** Time limit for a new executor to register and recover its workloads. */
    private static final Duration TAKE_OVER = Duration.ofSeconds(5);

    private final BundleContext context;
    private final TimeLimit timeLimit;
    private final PluginNames names;
    private final ComponentFailures components;
    private final Supplier<List<PluginTrials>> trials;
    private final Supplier<Optional<ExecutorExchange>> worker;

    /**
     * Bundles with a call that has not returned. The framework holds their locks, so they are not touched until it
     * returns.
     */
    private final Set<Bundle> stuck = ConcurrentHashMap.newKeySet();

    /**
     * @param bound how long a plugin may take to start or to stop
     * @param worker the worker of this node, while it has one
     */
    public BundleInstaller(BundleContext context, Duration bound, Supplier<Optional<ExecutorExchange>> worker,
            ComponentFailures components, Supplier<List<PluginTrials>> trials) {
        this.trials = trials;
        this.context = context;
        this.components = components;
        this.worker = worker;
        this.timeLimit = new TimeLimit(bound);
        this.names = new PluginNames(context, timeLimit);
    }

    public PluginNames names() {
        return names;
    }

    /** Plugin bundles that the framework holds, active or not, without those that cannot be removed yet. */
    public List<Bundle> installed() {
        List<Bundle> plugins = new ArrayList<>();
        for (Bundle bundle : context.getBundles()) {
            if (bundle.getLocation().startsWith(PluginJar.PREFIX) && !mustStay(bundle)) {
                plugins.add(bundle);
            }
        }
        return plugins;
    }

    /** A stopped executor keeps its classes until its last {@code task exec} has ended; a later scan removes it. */
    private boolean mustStay(Bundle bundle) {
        return stuck.contains(bundle) || (bundle.getState() != Bundle.ACTIVE
                && worker.get().filter(here -> here.hasSessions(bundle.getBundleId())).isPresent());
    }

    /** Whether the framework is stopping. A start then fails through no fault of the plugin. */
    public boolean isEnding() {
        return context.getBundle(Constants.SYSTEM_BUNDLE_LOCATION).getState() == Bundle.STOPPING;
    }

    public boolean isActive(PluginJar jar) {
        @Nullable Bundle bundle = context.getBundle(jar.location());
        return bundle != null && isActive(bundle);
    }

    private boolean isActive(Bundle bundle) {
        return bundle.getState() == Bundle.ACTIVE && !stuck.contains(bundle);
    }

    /** The id of the jar's bundle. */
    public long bundle(PluginJar jar) {
        @Nullable Bundle bundle = context.getBundle(jar.location());
        return bundle == null ? NO_BUNDLE : bundle.getBundleId();
    }

    /** Why a vendor's running jar is never called. An executor may register itself only once it has found its engine. */
    public Optional<String> whyUnused(PluginJar jar) {
        Bundle bundle = jar.shipped() ? null : context.getBundle(jar.location());
        return bundle == null || !isActive(bundle) ? Optional.empty()
                : jar.kinds().stream().filter(kind -> kind != PluginKind.EXECUTOR)
                        .flatMap(kind -> components.absence(bundle, kind).stream()).findFirst();
    }

    /** Starts the jar's bundle from the framework's cache; returns whether it runs. */
    public boolean resume(PluginJar jar) {
        @Nullable Bundle bundle = context.getBundle(jar.location());
        return bundle != null && (isActive(bundle) || start(bundle).isEmpty());
    }

    /**
     * Makes the jar's bundle the only active one of its name. A dry run goes as far as it can take back.
     *
     * @param isNew whether it has to pass the checks of the test kit first
     * @param replaced the former version, which can stay. Without one, a jar may lack classes: it may never use them
     * @param objection is asked after these checks, while the bundle runs unseen by others
     * @return why it was refused; the former bundle then is as it was
     */
    public Optional<Failure> install(PluginJar jar, boolean isNew, @Nullable PluginJar replaced,
            Supplier<Optional<String>> objection, TrialReport report) {
        List<PluginKind> kinds = Stream.concat(Stream.of(jar), Stream.ofNullable(replaced))
                .flatMap(one -> one.kinds().stream()).toList();
        try (ChangeTrial trial =
                new ChangeTrial(trials.get(), kinds, replaced == null ? NO_BUNDLE : bundle(replaced), report)) {
            return install(jar, isNew, replaced != null, objection, trial).filter(ChangeTrial::isReal);
        }
    }

    /** Adds the impacts of removing the jar to the report. */
    public void tryRemoval(PluginJar jar, TrialReport report) {
        try (ChangeTrial trial = new ChangeTrial(trials.get(), jar.kinds(), bundle(jar), report)) {
            trial.afterStart(NO_BUNDLE);
            trial.beforeUse(NO_BUNDLE);
        }
    }

    private Optional<Failure> install(PluginJar jar, boolean isNew, boolean replaces,
            Supplier<Optional<String>> objection, ChangeTrial trial) {
        List<Bundle> former = sameName(jar);
        @Nullable Bundle present = context.getBundle(jar.location());
        if (present != null && stuck.contains(present)) {
            return Optional.of(busy()); // a bundle that starts after its time limit is stopped again
        }
        if (present != null && present.getState() == Bundle.ACTIVE) {
            remove(trial.isDryRun() ? List.of() : former);
            return Optional.empty();
        }
        Bundle candidate;
        try {
            candidate = present != null
                    ? present
                    : context.installBundle(jar.location(), new ByteArrayInputStream(JarReader.again(jar)));
        } catch (NotAPlugin e) {
            return definite(String.valueOf(e.getMessage()));
        } catch (BundleException e) {
            // The jar has been read before, so an I/O error comes from the framework's cache, as on a full disk.
            return Optional.of(new Failure("the framework refuses it: " + TimeLimit.oneLine(e),
                    e.getCause() instanceof IOException));
        }
        Optional<Failure> refusal = resolve(candidate)
                .or(() -> isNew && replaces
                        ? MissingClasses.objection(jar.file(), candidate).flatMap(BundleInstaller::definite)
                        : Optional.empty())
                .or(() -> trial.beforeStart(candidate.getBundleId()))
                .or(() -> isNew && jar.hasChecks() ? check(candidate, objection) : Optional.empty())
                .or(() -> trial.needsStart() ? tryBeside(jar, former, candidate, trial) : Optional.empty())
                .or(() -> exchange(jar, former, candidate, trial));
        if (refusal.isPresent()) {
            uninstall(candidate);
            return refusal;
        }
        remove(former);
        return Optional.empty();
    }

    /**
     * Gives a loaded plugin other settings, and takes them back unless it serves with them.
     *
     * @param apply delivers the new settings to the components
     * @param undo delivers the former ones
     * @return why they were taken back
     */
    public Optional<Failure> reconfigure(PluginJar jar, Runnable apply, Runnable undo, TrialReport report) {
        Bundle bundle = context.getBundle(jar.location());
        if (bundle == null || !isActive(bundle)) {
            return Optional.of(busy());
        }
        try (ChangeTrial trial = new ChangeTrial(trials.get(), jar.kinds(), bundle.getBundleId(), report)) {
            trial.withhold();
            return reconfigure(jar, bundle, apply, undo, trial).filter(ChangeTrial::isReal);
        }
    }

    private Optional<Failure> reconfigure(PluginJar jar, Bundle bundle, Runnable apply, Runnable undo,
            ChangeTrial trial) {
        long id = bundle.getBundleId();
        // Tasks wait for an executor or a strategy that is away. Requests would pass a policy, so other kinds are never stopped.
        boolean checked = !jar.shipped() && jar.hasChecks() && jar.kinds().equals(List.of(PluginKind.STRATEGY));
        if (checked || jar.kinds().contains(PluginKind.EXECUTOR)) {
            return stopFirst(jar, List.of(bundle), bundle, () -> {
                apply.run();
                Optional<Failure> flaw = checked ? check(bundle, Optional::empty) : Optional.empty();
                return flaw.or(() -> starting(bundle)).or(() -> created(bundle)).or(() -> trial.afterStart(id));
            }, undo, trial);
        }
        if (trial.isDryRun() && !jar.kinds().stream().allMatch(PluginKind::placesTasks)) {
            return Optional.empty(); // the plugin would act on the values
        }
        // A plugin may need several settings before it starts, and get them one at a time.
        boolean served = created(bundle).isEmpty();
        apply.run();
        Optional<Failure> refusal =
                created(bundle).filter(_ -> served).or(() -> trial.afterStart(id)).or(() -> trial.beforeUse(id));
        if (refusal.isPresent()) {
            undo.run();
            created(bundle)
                    .ifPresent(why -> LOG.error("plugin bundle {} cannot be restored: {}", bundle, why.failure()));
        }
        return refusal;
    }

    /** Why the plugins of a started bundle cannot be created. A timeout is final: each retry could abandon another thread. */
    private Optional<Failure> created(Bundle bundle) {
        AtomicReference<@Nullable String> cause = new AtomicReference<>();
        return timeLimit.run("start", () -> components.create(bundle).ifPresent(cause::set)).map(Failure::failure)
                .or(() -> Optional.ofNullable(cause.get()))
                .flatMap(why -> definite("it does not start: " + why));
    }

    private static Optional<Failure> definite(String why) {
        return Optional.of(new Failure(why, false));
    }

    private static Failure busy() {
        return new Failure("an earlier start or stop of it has not returned", true);
    }

    private List<Bundle> sameName(PluginJar jar) {
        return installed().stream()
                .filter(b -> jar.symbolicName().equals(b.getSymbolicName()) && !b.getLocation().equals(jar.location()))
                .toList();
    }

    private Optional<Failure> resolve(Bundle candidate) {
        if (candidate.getState() != Bundle.INSTALLED) {
            return Optional.empty();
        }
        AtomicBoolean resolved = new AtomicBoolean();
        Optional<Failure> failure =
                perform("resolve", candidate, () -> resolved.set(wiring().resolveBundles(Set.of(candidate))));
        if (failure.isPresent() || resolved.get()) {
            return failure;
        }
        return named("it does not resolve: ", start(candidate)); // the start fails with the resolver's message
    }

    /**
     * Starts the bundle for its checks and stops it again, so the instance that places tasks never sees the sample
     * data.
     */
    private Optional<Failure> check(Bundle candidate, Supplier<Optional<String>> objection) {
        return unseen(candidate, checks -> created(candidate)
                .or(() -> named("it fails the checks of osmia-tck: ", checks.failure(timeLimit)))
                .or(() -> objection.get().flatMap(BundleInstaller::definite)));
    }

    /** A plugin that cannot be created fails the trial too, but the trial would blame the services that need it. */
    private Optional<Failure> tryBeside(PluginJar jar, List<Bundle> former, Bundle candidate, ChangeTrial trial) {
        return unseen(candidate, _ -> (hasToServe(jar, former) ? created(candidate) : Optional.<Failure>empty())
                .or(() -> trial.afterStart(candidate.getBundleId())));
    }

    /**
     * Whether the jar replaces a plugin that serves. Any other may lack a setting that can only be given after its installation, or a
     * secret that workers never get.
     */
    private boolean hasToServe(PluginJar jar, List<Bundle> former) {
        return !jar.shipped()
                && former.stream().anyMatch(bundle -> bundle.getState() == Bundle.ACTIVE && created(bundle).isEmpty());
    }

    /** Runs a test between a start and a stop of the bundle, whose plugins other bundles do not see meanwhile. */
    private Optional<Failure> unseen(Bundle candidate, Function<InstallChecks, Optional<Failure>> test) {
        try (InstallChecks checks = new InstallChecks(context, candidate)) {
            Optional<Failure> failure = named("it does not start: ", startOnce(candidate)).or(() -> test.apply(checks));
            Optional<Failure> running = named("it does not stop: ", perform("stop", candidate, candidate::stop));
            return failure.or(() -> running);
        }
    }

    private Optional<Failure> exchange(PluginJar jar, List<Bundle> former, Bundle candidate, ChangeTrial trial) {
        boolean handsOver = jar.kinds().contains(PluginKind.EXECUTOR) && (!trial.isDryRun() || trial.needsHandOver());
        Optional<Failure> refusal = handsOver ? Optional.empty() : trial.beforeUse(NO_BUNDLE);
        if (refusal.isPresent()) {
            return refusal;
        }
        if (jar.isLoadedOnDemand()) {
            return named("it does not start: ", startOnce(candidate)); // the next start of the node is without it
        }
        List<Bundle> running = former.stream().filter(b -> b.getState() == Bundle.ACTIVE).toList();
        boolean served = hasToServe(jar, running);
        Supplier<Optional<Failure>> start =
                () -> starting(candidate).or(() -> served ? created(candidate) : Optional.empty());
        return handsOver ? stopFirst(jar, running, candidate, start, () -> {}, trial)
                : start.get().or(() -> served ? restartFailedComponents(running, candidate) : Optional.empty());
    }

    /** A component may fail only because the former version still holds its port or file. The candidate's plugins serve meanwhile. */
    private Optional<Failure> restartFailedComponents(List<Bundle> running, Bundle candidate) {
        if (components.last(candidate.getBundleId()).isEmpty()
                || running.stream().anyMatch(former -> components.last(former.getBundleId()).isPresent())) {
            return Optional.empty();
        }
        running.forEach(this::stop);
        Optional<Failure> failure = named("it does not start: ",
                timeLimit.run("start", () -> components.restartFailed(candidate))
                        .or(() -> components.last(candidate.getBundleId()).flatMap(BundleInstaller::definite)));
        if (failure.isPresent()) {
            stop(candidate);
            running.forEach(this::startAgain);
        }
        return failure;
    }

    /**
     * Stops the running bundles and starts the candidate; after a failure they return. The worker no longer calls their executors, so
     * one that does not stop can be abandoned.
     *
     * @param undo runs before they return
     */
    private Optional<Failure> stopFirst(PluginJar jar, List<Bundle> running, Bundle candidate,
            Supplier<Optional<Failure>> start, Runnable undo, ChangeTrial trial) {
        Set<Long> leaving = running.stream().map(Bundle::getBundleId).collect(Collectors.toSet());
        Optional<ExecutorExchange.Exchange> handOver =
                worker.get().filter(_ -> jar.kinds().contains(PluginKind.EXECUTOR))
                        .map(here -> here.begin(jar.declared().executor(), leaving, candidate.getBundleId()));
        try {
            running.forEach(this::stop);
            Optional<Failure> refusal =
                    start.get().or(() -> handOver.isPresent() ? takenOver(handOver.get(), candidate, trial)
                            : trial.beforeUse(candidate.getBundleId()));
            if (refusal.isPresent()) {
                stop(candidate);
                undo.run();
                for (Bundle back : running) {
                    startAgain(back);
                    handOver.flatMap(open -> open.takenOver(back.getBundleId(), TAKE_OVER))
                            .ifPresent(why -> LOG.error("plugin bundle {} cannot be restored: {}", back, why));
                }
            }
            return refusal;
        } finally {
            handOver.ifPresent(ExecutorExchange.Exchange::close);
        }
    }

    /** Waits for the hand-over. A quick failure is final; a failure that took over half of the time limit is retried. */
    private static Optional<Failure> takenOver(ExecutorExchange.Exchange exchange, Bundle candidate,
            ChangeTrial trial) {
        long begun = RunningTime.nanos();
        AtomicBoolean tried = new AtomicBoolean();
        Optional<String> refusal = exchange.takenOver(candidate.getBundleId(), TAKE_OVER, () -> {
            tried.set(true);
            return trial.beforeUse(candidate.getBundleId()).map(Failure::failure);
        });
        if (tried.get()) {
            return refusal.flatMap(BundleInstaller::definite);
        }
        return refusal.map(why -> new Failure(why, (RunningTime.nanos() - begun) * 2 > TAKE_OVER.toNanos()))
                .or(() -> trial.beforeUse(NO_BUNDLE)); // no executor has arrived, and none is needed
    }

    private Optional<Failure> starting(Bundle candidate) {
        return named("it does not start: ", start(candidate));
    }

    private static Optional<Failure> named(String what, Optional<Failure> failure) {
        return failure.map(why -> new Failure(what + why.failure(), why.temporary()));
    }

    /** Starts the bundle. Only after a successful start is it marked to start with the framework. */
    private Optional<Failure> start(Bundle bundle) {
        return start(bundle, bundle::start);
    }

    private Optional<Failure> startOnce(Bundle bundle) {
        return start(bundle, () -> {});
    }

    private Optional<Failure> start(Bundle bundle, TimeLimit.Action afterwards) {
        return perform("start", bundle, () -> {
            bundle.start(Bundle.START_TRANSIENT);
            if (stuck.contains(bundle)) {
                bundle.stop(); // the time limit has passed meanwhile
            } else if (bundle.getState() == Bundle.ACTIVE) {
                afterwards.run();
            } else {
                throw new BundleException("it is not active after its start"); // below the framework's start level
            }
        });
    }

    private Optional<Failure> perform(String what, Bundle bundle, TimeLimit.Action action) {
        if (stuck.contains(bundle)) {
            return Optional.of(busy());
        }
        AtomicBoolean over = new AtomicBoolean();
        Optional<Failure> failure = timeLimit.run(what, () -> {
            try {
                action.run();
            } finally {
                over.set(true);
                stuck.remove(bundle);
            }
        });
        if (failure.isPresent() && failure.get().temporary()) {
            stuck.add(bundle);
            if (over.get()) {
                stuck.remove(bundle); // the call returned just as its time ran out
            }
        }
        return failure;
    }

    public void remove(List<Bundle> bundles) {
        bundles.forEach(this::stop);
        bundles.forEach(this::uninstall);
        refresh(bundles);
    }

    /**
     * Lets the framework drop the old classes. A refresh stops dependent bundles without a time limit and blocks the
     * framework meanwhile, so bundles with a stuck dependent are left out.
     */
    private void refresh(List<Bundle> bundles) {
        List<Bundle> free = bundles.stream()
                .filter(bundle -> bundle.getState() == Bundle.UNINSTALLED)
                .filter(bundle -> Collections.disjoint(wiring().getDependencyClosure(Set.of(bundle)), stuck))
                .toList();
        if (!free.isEmpty()) {
            wiring().refreshBundles(free);
        }
    }

    private FrameworkWiring wiring() {
        return context.getBundle(Constants.SYSTEM_BUNDLE_LOCATION).adapt(FrameworkWiring.class);
    }

    private void stop(Bundle bundle) {
        perform("stop", bundle, bundle::stop)
                .ifPresent(why -> LOG.warn("plugin bundle {}: stop failed: {}", bundle, why.failure()));
    }

    private void startAgain(Bundle bundle) {
        start(bundle)
                .ifPresent(why -> LOG.error("plugin bundle {}: cannot be started again: {}", bundle, why.failure()));
    }

    private void uninstall(Bundle bundle) {
        if (!mustStay(bundle)) {
            perform("uninstall", bundle, bundle::uninstall)
                    .ifPresent(why -> LOG.warn("plugin bundle {}: uninstall failed: {}", bundle, why.failure()));
        }
    }
}
