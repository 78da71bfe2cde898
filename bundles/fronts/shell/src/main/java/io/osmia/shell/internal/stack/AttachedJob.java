package io.osmia.shell.internal.stack;

import io.grpc.Context;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.ShutdownHook;
import io.osmia.shell.internal.command.TaskTexts;
import io.osmia.shell.internal.command.Warning;
import io.osmia.shell.internal.task.TaskProgram;
import io.osmia.wire.osmia.ExecStart;
import io.osmia.wire.swarmkit.Task;
import io.osmia.wire.swarmkit.TaskState;
import java.time.Duration;
import java.time.Instant;
import java.util.Set;

/** The job of one {@code stack run}, from its creation to its removal. */
final class AttachedJob {

    private static final Duration POLL = Duration.ofMillis(100);

    /** The exit code after SIGINT. */
    private static final int INTERRUPTED = 128 + 2;

    private final NodeConnection session;
    private final String name;
    private volatile boolean signalled;

    AttachedJob(NodeConnection session, String name) {
        this.session = session;
        this.name = name;
    }

    /**
     * Returns the program's exit code. A signal removes the job, but a lost connection leaves the program running.
     *
     * @param timeout for the start
     */
    int run(Runnable creation, ExecStart.Builder streams, Duration timeout, boolean removes) throws Exception {
        boolean stays = false;
        try (ShutdownHook _ = ShutdownHook.run(() -> {
            signalled = true;
            remove();
        })) {
            creation.run();
            streams.setTaskId(awaitTask(session.now().plus(timeout)));
            int code = new TaskProgram(session, streams).run();
            stays = !removes;
            return code;
        } catch (StatusRuntimeException e) {
            if (signalled) {
                return INTERRUPTED;
            }
            stays = !streams.getTaskId().isEmpty()
                    && Set.of(Status.Code.UNAVAILABLE, Status.Code.ABORTED).contains(e.getStatus().getCode());
            throw stays
                    ? Failure.unreachable(
                            "the connection to job " + name + " is lost, and its program may still be running;"
                                    + " see 'osmia service logs " + name + "' and 'osmia service ps " + name + "'")
                    : e;
        } finally {
            if (stays) {
                Warning.print(session, "the job stays until 'osmia service rm " + name + "'");
            } else {
                remove();
            }
        }
    }

    private String awaitTask(Instant end) {
        String reason = "";
        while (session.now().isBefore(end)) {
            for (Task task : session.client().linearizable().services().handle(name).tasks()) {
                TaskState state = task.getStatus().getState();
                if (state == TaskState.STARTING) {
                    return task.getId();
                }
                String why = TaskTexts.why(task);
                if (state.getNumber() > TaskState.STARTING_VALUE) {
                    throw Failure.refused(
                            "job " + name + " has not started: " + (why.isEmpty() ? "its task is " + state : why));
                }
                if (!why.isEmpty() && !why.equals(reason)) {
                    reason = why;
                    session.err().println(name + ": " + why);
                    session.err().flush();
                }
            }
            session.client().sleep(POLL);
        }
        throw Failure
                .timedOut("job " + name + " has not started in time; see 'osmia stack ps', or give a longer --timeout");
    }

    /** A shell of the node may have interrupted the command, and cancelled its context. */
    private void remove() {
        boolean interrupted = Thread.interrupted();
        try {
            Context.ROOT.run(() -> session.client().linearizable().services().remove(name));
        } catch (StatusRuntimeException e) {
            if (e.getStatus().getCode() != Status.Code.NOT_FOUND) {
                Warning.print(session,
                        Failure.of(e).getMessage() + "; if the job still exists: osmia service rm " + name);
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }
}
