package io.osmia.agent.internal.task;

import io.osmia.agent.internal.hosting.ExecutorCall;
import io.osmia.agent.internal.hosting.ExecutorRegistry.Offer;
import io.osmia.agent.internal.hosting.ExecutorThread;
import io.osmia.agent.internal.hosting.InstalledExecutor;
import io.osmia.agent.internal.task.Worker.Held;
import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.Recovery;
import io.osmia.api.executor.TaskController;
import io.osmia.api.executor.TaskHandle;
import io.osmia.pluginhost.PluginCode;
import io.osmia.roles.loops.RunningTime;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * Makes a new executor recover every workload, and observe the running ones through controllers, before it is put to use. The
 * executor is refused when it fails for one of them, or does not find a workload that the old executor knew a moment ago: a task
 * must not fail because its executor was replaced.
 */
final class RecoveryCheck {

    private static final int AT_ONCE = 8;
    private static final Duration PAUSE = Duration.ofMillis(50);

    private final Worker worker;
    private final Offer offer;
    private final InstalledExecutor executor;
    private final boolean replaces;
    private final List<Held> held;
    private final @Nullable Set<String> known;

    /**
     * @param replaces whether there is an old executor to return to. Without one, a controller that fails concerns only its task
     * @param known ids of the tasks whose workloads the old executor knew; null when it could not tell
     */
    RecoveryCheck(Worker worker, Offer offer, boolean replaces, @Nullable Set<String> known) {
        this.worker = worker;
        this.offer = offer;
        this.executor = offer.installed();
        this.replaces = replaces;
        this.held = worker.held(offer.description().kind());
        this.known = known;
    }

    /** The result for one workload. */
    private record Answer(Held held, Optional<String> refusal, boolean unknown) {

        boolean failed() {
            return !unknown && refusal.isPresent();
        }

        /** Whether asking again may give a better answer. */
        boolean open() {
            return unknown && refusal.isPresent();
        }
    }

    /**
     * Why the executor is refused; empty when it is accepted. Workloads in unknown state are asked for again until the
     * deadline (nano time).
     */
    Optional<String> refusal(long deadline) throws InterruptedException {
        if (held.isEmpty() && known != null) {
            return listFailure(deadline);
        }
        List<Answer> left = held.stream().map(RecoveryCheck::late).toList();
        while (true) {
            List<Answer> answers = ask(left, deadline);
            List<Answer> failed = answers.stream().filter(Answer::failed).toList();
            List<Answer> open = answers.stream().filter(Answer::open).toList();
            boolean again = failed.isEmpty() && deadline - RunningTime.nanos() > PAUSE.toNanos();
            if (open.isEmpty() || !again) {
                List<Answer> refused = failed.isEmpty() ? open : failed;
                return refused.stream().findFirst()
                        .flatMap(Answer::refusal)
                        .map(why -> why + HandOver.others(refused.size()));
            }
            left = open;
            TimeUnit.NANOSECONDS.sleep(PAUSE.toNanos());
        }
    }

    /** Without workloads, only a list shows that the executor reaches its engine as the old one did. */
    private Optional<String> listFailure(long deadline) throws InterruptedException {
        while (true) {
            try {
                worker.list(executor, InstalledExecutor.PROMPT);
                return Optional.empty();
            } catch (ExecutorException e) {
                if (!e.temporary() || deadline - RunningTime.nanos() < PAUSE.toNanos()) {
                    return Optional
                            .of("it cannot list workloads, as the previous executor could: " + ExecutorCall.text(e));
                }
            }
            TimeUnit.NANOSECONDS.sleep(PAUSE.toNanos());
        }
    }

    private static Answer late(Held held) {
        return new Answer(held, Optional.of("it did not recover " + named(held.handle()) + " in time"), false);
    }

    /**
     * Asks for all workloads, several at a time.
     *
     * @param former the answers to keep for workloads that the executor does not answer for in time
     */
    private List<Answer> ask(List<Answer> former, long deadline) throws InterruptedException {
        List<Held> wanted = former.stream().map(Answer::held).toList();
        AtomicReferenceArray<Answer> answers = new AtomicReferenceArray<>(wanted.size());
        List<ExecutorCall<Boolean>> calls = new ArrayList<>();
        for (int part = 0; part < Integer.min(AT_ONCE, wanted.size()); part++) {
            int first = part;
            ExecutorCall<Boolean> call = executor.call("recover", () -> {
                for (int i = first; i < wanted.size() && !Thread.currentThread().isInterrupted(); i += AT_ONCE) {
                    answers.set(i, ask(wanted.get(i)));
                }
                return true;
            }, () -> {});
            calls.add(call);
            ExecutorThread.start("executor-recover", call);
        }
        for (ExecutorCall<Boolean> call : calls) {
            if (!call.await(deadline - RunningTime.nanos())) {
                call.cancel();
                executor.giveUp(call);
            }
        }
        List<Answer> all = new ArrayList<>();
        for (int i = 0; i < answers.length(); i++) {
            Answer answer = answers.get(i);
            all.add(answer != null ? answer : former.get(i));
        }
        return all;
    }

    private Answer ask(Held one) {
        TaskHandle handle = one.handle();
        return PluginCode.call(() -> judge(one, executor.executor().recover(handle)),
                e -> new Answer(one, Optional.of("it fails to recover " + named(handle) + ": " + e), false));
    }

    private Answer judge(Held one, @Nullable Recovery found) {
        TaskHandle handle = one.handle();
        boolean had = known != null && known.contains(handle.taskId());
        return switch (found) {
            case null -> new Answer(one, Optional.of("it recovers " + named(handle) + " as null"), false);
            case Recovery.Unknown(String why) -> new Answer(one, had
                    ? Optional.of("it cannot report the state of " + named(handle) + ": " + why)
                    : Optional.empty(), true);
            case Recovery.Gone() -> new Answer(one, had && one.runs()
                    ? Optional.of("it does not find " + named(handle) + ", which the previous executor had")
                    : Optional.empty(), false);
            case Recovery.Running() when replaces && one.runs() -> observe(one, had);
            default -> new Answer(one, Optional.empty(), false);
        };
    }

    private Answer observe(Held one, boolean had) {
        String failure = "it cannot observe " + named(one.handle()) + ": ";
        SecretMask mask = new SecretMask(worker.context().payloads());
        return PluginCode.call(() -> {
            TaskController controller =
                    HandleAndController.of(worker.context(), one.task(), offer, one.handle(), false, false)
                            .controller();
            try {
                controller.status();
            } finally {
                controller.close();
            }
            return new Answer(one, Optional.empty(), false);
        }, thrown -> {
            if (thrown instanceof ExecutorException e) {
                String why = failure + mask.hide(one.task(), ExecutorCall.text(e));
                return new Answer(one, had || !e.temporary() ? Optional.of(why) : Optional.empty(), e.temporary());
            }
            return new Answer(one, Optional.of(failure + mask.hide(one.task(), thrown.toString())), false);
        });
    }

    private static String named(TaskHandle handle) {
        return "the workload of task " + handle.taskId();
    }
}
