package io.osmia.itests.chaos;

import io.osmia.itests.harness.AskingAgain;
import io.osmia.itests.harness.Link;
import io.osmia.itests.harness.Proxy.Fate;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One round of chaos: the cluster is in some situation, some machine is slow, and a blow falls. Then all is mended. */
final class Round {

    enum Situation {
        STEADY,
        /** A follower returns, and gets the entries that it has missed. */
        CATCH_UP,
        /** A follower returns, and gets a snapshot. */
        SNAPSHOT,
        /** The leader was killed. */
        ELECTION,
        /** A new unlock key causes a new log key. */
        KEY_ROTATION,
        /** The spare machine is promoted or demoted. */
        MEMBERSHIP,
        /** The spare machine replaces its tasks. */
        NEW_TASKS
    }

    enum Slowness {
        DISK,
        STUTTER,
        DELAY_IN,
        DELAY_OUT,
        REPETITIONS
    }

    enum Blow {
        KILL,
        /** In place of the next change of the log's segments, as between the arrival of a snapshot and the purge. */
        KILL_AT_SEGMENT,
        POWER_CUT,
        POWER_CUT_WITH_NAMES,
        POWER_CUT_OF_ALL,
        /** From one of the next writes on. */
        NO_SPACE,
        NO_SPACE_THEN_KILL,
        FREEZE,
        CONNECTIONS_CLOSED,
        CABLE_PULLED,
        NOTHING_GETS_IN,
        NOTHING_GETS_OUT,
        /** Any one connection to a port of the machine passes nothing any more. This is never mended. */
        CONNECTION_FORGOTTEN,
        /** The same for all connections of the cluster. */
        ALL_FORGOTTEN,
        /** The followers get the entries, and their acknowledgements are lost with the connections. */
        REPLIES_LOST
    }

    /** @param atLeader whether the blow falls on the leader, and not on the slow machine that the situation is about */
    record Plan(Situation situation, Set<Slowness> slowness, Blow blow, boolean atLeader) {

        static Plan of(Random random) {
            Situation situation = any(allowed(Situation.class, "osmia.chaos.situations"), random);
            Set<Slowness> slowness = EnumSet.allOf(Slowness.class);
            slowness.removeIf(one -> random.nextBoolean());
            Blow blow = any(allowed(Blow.class, "osmia.chaos.blows"), random);
            // With all managers locked, none could tell the unlock key.
            boolean locksOut = situation == Situation.KEY_ROTATION && blow == Blow.POWER_CUT_OF_ALL;
            return new Plan(situation, slowness, locksOut ? Blow.POWER_CUT : blow, random.nextInt(3) == 0);
        }

        /** The constants that a system property names, with commas between them; all by default. */
        private static <E extends Enum<E>> List<E> allowed(Class<E> type, String property) {
            String names = System.getProperty(property, "");
            return names.isEmpty() ? List.of(type.getEnumConstants())
                    : Stream.of(names.split(",")).map(name -> Enum.valueOf(type, name)).toList();
        }
    }

    /** The service whose tasks the spare machine runs. */
    static final String SERVICE = "replaced";

    /** A kill or a power cut falls in place of one of the next so many syncs, renames, creations and deletions. */
    private static final int STEPS = 24;

    /** The creations and writes of the vote, a new segment and the members. */
    private static final int ELECTION_WRITES = 8;

    private final ChaosCluster chaos;
    private final Plan plan;
    private final Random random;
    private final Machine leader;
    private final Machine subject;
    private String @Nullable [] command;

    Round(ChaosCluster chaos, Plan plan, Random random) {
        this.chaos = chaos;
        this.plan = plan;
        this.random = random;
        leader = chaos.leader();
        subject = switch (plan.situation()) {
            case MEMBERSHIP, NEW_TASKS -> chaos.spare();
            default -> any(chaos.members().stream().filter(member -> member != leader).toList(), random);
        };
    }

    private static <T> T any(List<T> some, Random random) {
        return some.get(random.nextInt(some.size()));
    }

    void run() throws IOException, InterruptedException {
        CompletableFuture<?> asked = begin();
        strike(plan.atLeader() && !leader.hasEnded() ? leader : subject);
        for (Machine machine : chaos.machines()) {
            machine.heal();
        }
        for (Machine machine : chaos.machines()) {
            chaos.restart(machine);
        }
        asked.join();
        finish();
    }

    /** Brings the situation about, and returns when it is under way; a command may still wait for its answer. */
    private CompletableFuture<?> begin() throws IOException, InterruptedException {
        switch (plan.situation()) {
            case STEADY -> slowDown();
            case CATCH_UP -> {
                subject.end(Machine.Ending.KILL);
                pass(Duration.ofMillis(random.nextInt(1_000)));
                bringBack(subject.appendReplies);
                pass(Duration.ofMillis(random.nextInt(1_500)));
            }
            case SNAPSHOT -> {
                subject.end(Machine.Ending.KILL);
                chaos.purgeBeyond(chaos.leader().node.managerStatus().getAppliedIndex() + 10);
                bringBack(subject.snapshotChunks);
            }
            case ELECTION -> {
                slowDown();
                leader.end(Machine.Ending.KILL);
                if (plan.blow() == Blow.NO_SPACE || plan.blow() == Blow.NO_SPACE_THEN_KILL) {
                    break; // a pause could let the votes pass
                }
                pass(Duration.ofMillis(random.nextInt(1_000)));
            }
            case KEY_ROTATION -> command = new String[] {"cluster", "update", "--autolock"};
            case MEMBERSHIP -> command = chaos.swapSparesRole();
            case NEW_TASKS -> command = new String[] {"service", "update", "--force", SERVICE};
        }
        if (command == null) {
            return CompletableFuture.completedFuture(null);
        }
        slowDown();
        CompletableFuture<?> asked =
                CompletableFuture.runAsync(() -> leader.node.cli(command), Thread::startVirtualThread);
        pass(Duration.ofMillis(random.nextInt(plan.situation() == Situation.MEMBERSHIP ? 3_000 : 500)));
        return asked;
    }

    /** Restarts the subject, and waits for its first messages of some kind. */
    private void bringBack(AtomicLong messages) throws IOException, InterruptedException {
        subject.node.kill();
        long replies = subject.appendReplies.get();
        long before = messages.get();
        // Held messages let the slowness begin with the catch-up, so that it does not prolong the start.
        subject.incoming.hold();
        chaos.restart(subject);
        ChaosCluster.await(subject + " has its raft port", subject::listens);
        subject.hasStarted();
        pass(Duration.ofSeconds(1));
        slowDown();
        subject.incoming.release();
        ChaosCluster.await(subject + " is reached",
                () -> subject.appendReplies.get() > replies && messages.get() > before);
    }

    private void slowDown() {
        for (Slowness slowness : plan.slowness()) {
            switch (slowness) {
                case DISK -> subject.disk.syncTime(Duration.ofMillis(20 + random.nextInt(200)));
                case STUTTER -> subject.stutter(random.nextLong());
                case DELAY_IN -> subject.incoming.delay(1 + random.nextInt(400));
                case DELAY_OUT -> subject.outgoing.delay(1 + random.nextInt(400));
                case REPETITIONS -> List.of(subject.incoming, subject.outgoing).forEach(Traffic::repeat);
            }
        }
    }

    private void strike(Machine victim) {
        Duration time = Duration.ofMillis(1_000 + random.nextInt(2_000));
        // The relays accept connections for a silent manager, so only a longer silence causes an election (rule 8.1.3).
        Duration silence = time.plusSeconds(8);
        switch (plan.blow()) {
            case KILL, KILL_AT_SEGMENT -> endAtSomeStep(victim, List.of(victim), Machine.Ending.KILL);
            case POWER_CUT -> endAtSomeStep(victim, List.of(victim), Machine.Ending.POWER_CUT);
            case POWER_CUT_WITH_NAMES -> endAtSomeStep(victim, List.of(victim), Machine.Ending.POWER_CUT_WITH_NAMES);
            case POWER_CUT_OF_ALL -> endAtSomeStep(victim, chaos.machines(), Machine.Ending.POWER_CUT);
            case NO_SPACE, NO_SPACE_THEN_KILL -> fill(victim, time);
            case FREEZE -> victim.freeze(silence);
            case CONNECTIONS_CLOSED -> cut(victim, Fate.CLOSE, time);
            case CABLE_PULLED -> cut(victim, Fate.HOLD, silence);
            case NOTHING_GETS_IN -> hold(victim.incoming, silence);
            case NOTHING_GETS_OUT -> hold(victim.outgoing, silence);
            case REPLIES_LOST -> loseReplies(time);
            case CONNECTION_FORGOTTEN -> forgetOne(victim);
            case ALL_FORGOTTEN -> chaos.cluster.proxies().forEach(proxy -> proxy.links().forEach(Link::forget));
        }
    }

    private void endAtSomeStep(Machine first, List<Machine> all, Machine.Ending how) {
        CompletableFuture<Boolean> ended = new CompletableFuture<>();
        boolean atSegment = plan.blow() == Blow.KILL_AT_SEGMENT;
        first.disk.interruptAt(atSegment ? 1 : 1 + random.nextInt(STEPS), atSegment ? "log_" : "", () -> {
            first.end(how);
            ended.complete(true);
        });
        // An idle disk may not take so many steps.
        ended.completeOnTimeout(false, atSegment ? 10 : 4, TimeUnit.SECONDS).join();
        first.disk.interruptNow();
        all.forEach(machine -> machine.end(how));
    }

    private void fill(Machine victim, Duration time) {
        victim.disk.fullAfter(random.nextInt(plan.situation() == Situation.ELECTION ? ELECTION_WRITES : STEPS));
        pass(time.multipliedBy(2));
        if (plan.blow() == Blow.NO_SPACE_THEN_KILL) {
            victim.end(Machine.Ending.KILL);
        }
    }

    private void cut(Machine victim, Fate how, Duration time) {
        chaos.cluster.cut(victim.node, how);
        pass(time);
        chaos.cluster.heal(victim.node);
    }

    private void loseReplies(Duration time) {
        List<Machine> followers = chaos.members().stream().filter(member -> member != leader).toList();
        followers.forEach(follower -> follower.outgoing.hold());
        pass(time);
        followers.forEach(follower -> chaos.cluster.raftProxy(follower.node).links().forEach(Link::end));
    }

    /** A worker has no port, so the connection is then one to any manager. */
    private void forgetOne(Machine victim) {
        List<Link> links = new ArrayList<>(chaos.cluster.apiProxy(victim.node).links());
        links.addAll(chaos.cluster.raftProxy(victim.node).links());
        if (links.isEmpty()) {
            chaos.cluster.proxies().forEach(proxy -> links.addAll(proxy.links()));
        }
        any(links, random).forget();
    }

    private static void hold(Traffic traffic, Duration time) {
        traffic.hold();
        pass(time);
    }

    /** Completes the command, which the blow may have prevented, and waits for a healthy cluster. */
    private void finish() {
        switch (plan.situation()) {
            case KEY_ROTATION -> {
                setAutolock(true);
                setAutolock(false);
            }
            case MEMBERSHIP -> AskingAgain.ensure(chaos.cluster.anyManager(), command);
            default -> {}
        }
        chaos.awaitHealthy();
        for (Machine member : chaos.members()) {
            ChaosCluster.await("a write through " + member,
                    () -> member.node.cli("node", "update", "--label-add", "written=" + System.nanoTime(), "w1")
                            .code() == 0);
        }
    }

    private void setAutolock(boolean on) {
        AskingAgain.ensure(chaos.cluster.anyManager(), "cluster", "update", "--autolock=" + on);
        for (Machine member : chaos.members()) {
            ChaosCluster.await(member + " is locked: " + on, () -> member.isLocked() == on);
        }
    }

    /** Waits for the length of a disturbance; there is no condition to wait for. */
    static void pass(Duration time) {
        new CompletableFuture<Boolean>().completeOnTimeout(true, time.toMillis(), TimeUnit.MILLISECONDS).join();
    }

    @Override
    public String toString() {
        return plan.situation() + " of " + subject + " with " + plan.slowness() + ", " + plan.blow()
                + (plan.atLeader() ? " at the leader " + leader : "");
    }
}
