package io.osmia.api.executor;

import java.util.List;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * Runs workloads on this node. A workload is what a task runs, such as a container or a process. Register an
 * implementation as an OSGi service of this type. {@link SimpleExecutor} is a base class with three methods.
 * Every executor has to pass the tests in {@code osmia-tck}. For
 * optional features, implement {@link TaskOutput}, {@link TaskStatistics}, {@link TaskExec},
 * {@link TaskValidator}, {@link TaskSignals}, {@link TaskFreezer} or {@link
 * OtherContainers} in the same class. A controller with {@link ExitNotice} saves the node a thread for each running task.
 *
 * <p><b>Workloads outlive the executor.</b> They keep running when the bundle is replaced, and when the whole Java
 * process is killed. {@link #detach} must not affect them, and {@link #recover} has to find them again. So all data
 * that recovery needs must be in the handle or on the machine before the workload is started. A workload is identified
 * by its task id.
 *
 * <p><b>Threads.</b> All methods of the executor and of its controllers may be called from any thread and concurrently,
 * also for the same task. Do not rely on thread locals or on the context class loader. Virtual threads that the
 * executor creates share their carrier threads with the whole node: they may block, but must not spin.
 *
 * <p><b>Blocking.</b> {@link #describe}, {@link #handle} and {@link #controller} answer from memory. The other methods
 * may wait for the disk or an engine. Methods that declare {@link InterruptedException} may wait as long as the
 * workload requires.
 *
 * <p><b>Interruption.</b> An interrupted call ends within 1 s with {@link InterruptedException}, even if an engine does
 * not answer. Partial results stay: nothing is undone, and when the call is repeated, on this or another instance, it
 * continues from there.
 *
 * <p><b>Idempotence.</b> A method succeeds when its effect has been achieved already. Calls for one task may overlap:
 * the agent interrupts a start before it calls shutdown, but it does not wait for calls of an earlier agent that was
 * killed.
 *
 * <p><b>Errors.</b> Report everything that a user, the machine or an engine can cause as an {@link ExecutorException},
 * either temporary or permanent. A {@link RuntimeException} is treated as a bug of the executor, and as temporary.
 *
 * <p><b>User input</b> (names, labels, environment, commands, mounts) is data. Escape it before it becomes part of a
 * file path, a shell command or an engine's URL.
 */
@ConsumerType
public interface Executor {

    /**
     * Describes the executor and its current abilities. Called often, so it must answer from memory and not wait for an
     * engine. When the engine cannot be reached, the executor is not available, and the message says why.
     */
    ExecutorDescription describe();

    /**
     * Creates the handle of a task, before anything of its workload exists. Checks the task as far as that is possible
     * without any I/O, and has no side effects. Equal tasks get equal handles, also from other instances of the same
     * version.
     *
     * @param specDigest has to be copied into the handle
     * @throws ExecutorException when this executor can never run the task; the task becomes REJECTED with the message
     */
    TaskHandle handle(ExecutorTask task, String specDigest) throws ExecutorException;

    /**
     * Creates a controller for the workload of a handle, whether or not the workload exists yet. Does not block and has
     * no side effects. There may be several controllers for one workload; all of them reflect its actual state.
     *
     * @param handle a result of {@link #handle}, of any handle version in the description
     * @throws ExecutorException permanent, when kind, version or data of the handle do not belong to this executor
     */
    TaskController controller(ExecutorTask task, TaskHandle handle) throws ExecutorException;

    /**
     * Finds out the state of the workload of a handle. Changes nothing, and does not throw when the machine or an
     * engine fails: if the state cannot be determined now, or the handle cannot be read, the result is {@link
     * Recovery.Unknown}. Return {@link Recovery.Gone} only when it is certain, because the task then fails and is
     * replaced.
     */
    Recovery recover(TaskHandle handle);

    /**
     * Lists the handles of all workloads that this executor has on the machine for one node, whether prepared, running
     * or ended, and whether or not the agent knows them. Each handle can be used for {@link #controller} and {@link
     * #recover}. Workloads of other nodes and containers created by others are not included.
     *
     * @param nodeId id of the node, as in {@link ExecutorTask#nodeId}
     * @throws ExecutorException temporary, when the list cannot be determined now; never return an incomplete list
     */
    List<TaskHandle> list(String nodeId) throws ExecutorException, InterruptedException;

    /**
     * Releases all threads, file descriptors, sockets and timers. The workloads keep running. Takes at most 1 s. Calls
     * in progress, and later ones, end with a temporary {@link ExecutorException}. May be called twice.
     */
    void detach();
}
