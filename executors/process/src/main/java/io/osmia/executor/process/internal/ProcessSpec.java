package io.osmia.executor.process.internal;

import io.osmia.api.executor.ExecutorException;
import io.osmia.api.executor.ExecutorTask;
import io.osmia.api.executor.Workload;
import io.osmia.api.executor.Workload.Ulimit;
import io.osmia.executor.shared.SignalNumbers;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The validated settings of a task. Checks everything that does not require access to the machine.
 *
 * @param argv program and arguments
 * @param env complete environment
 * @param dir working directory; empty for the task's own folder
 * @param user user to run as; empty for the node's user
 * @param stopSignal number of the signal that asks the process to stop
 * @param ulimits resource limits, all with valid names
 */
record ProcessSpec(
        List<String> argv,
        Map<String, String> env,
        String dir,
        String user,
        int stopSignal,
        List<Ulimit> ulimits) {

    static final String TASK_ID = "OSMIA_TASK_ID";

    static final String PATH = "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin";

    /** Linux's MAX_ARG_STRLEN, including the terminating NUL. */
    private static final int LONGEST_WORD = 128 * 1024;

    private static final Pattern ID = Pattern.compile("[a-zA-Z0-9][a-zA-Z0-9_.-]{0,127}");
    /** The image name with any tag. */
    private static final Pattern IMAGE =
            Pattern.compile("(docker[.]io/)?osmia/host(:[a-zA-Z0-9_.-]+)?(@sha256:[0-9a-f]{64})?");

    private static final Set<String> ULIMITS =
            Set.of("as", "core", "cpu", "data", "fsize", "locks", "memlock", "msgqueue",
                    "nice", "nofile", "nproc", "rss", "rtprio", "rttime", "sigpending", "stack");

    private static final Pattern USER = Pattern.compile("[a-zA-Z0-9_][a-zA-Z0-9_.-]*(:[a-zA-Z0-9_][a-zA-Z0-9_.-]*)?");

    static ProcessSpec of(ExecutorTask task) throws ExecutorException {
        if (!ID.matcher(task.id()).matches()) {
            throw refused("task id '" + task.id() + "' is invalid");
        }
        var workload = task.workload();
        if (!workload.image().isEmpty() && !IMAGE.matcher(workload.image()).matches()) {
            throw refused(
                    "image '" + workload.image()
                            + "' is not an image of this executor, which runs programs of the machine"
                            + " as osmia/host");
        }
        List<String> argv = new ArrayList<>(workload.command());
        argv.addAll(workload.args());
        if (argv.isEmpty() || argv.getFirst().isEmpty()) {
            throw refused("no command");
        }
        if (argv.getFirst().contains("=")) {
            throw refused("command '" + argv.getFirst() + "' has a '=' in its name; rename the program, or start it"
                    + " through a symbolic link");
        }
        for (String word : argv) {
            passable(word, "command");
        }
        checkOptions(workload);
        return new ProcessSpec(
                List.copyOf(argv), environment(task), workload.dir(), workload.user(), stopSignal(workload),
                workload.ulimits());
    }

    /** Checks the parts that are the same for all tasks of a service, on all nodes. */
    static void checkOptions(Workload workload) throws ExecutorException {
        if (!workload.dir().isEmpty() && !workload.dir().startsWith("/")) {
            throw refused("directory '" + workload.dir() + "' is not absolute");
        }
        passable(workload.dir(), "directory");
        if (!workload.user().isEmpty() && !USER.matcher(workload.user()).matches()) {
            throw refused("user '" + workload.user() + "' is not a user or user:group");
        }
        stopSignal(workload);
        check(workload.ulimits());
    }

    private static int stopSignal(Workload workload) throws ExecutorException {
        String signal = workload.stopSignal();
        OptionalInt number = signal.isEmpty() ? OptionalInt.of(SignalNumbers.TERM) : SignalNumbers.of(signal);
        if (number.isEmpty()) {
            throw refused("stop signal '" + signal + "' is unknown; use a name such as SIGINT or a number up to 64");
        }
        return number.getAsInt();
    }

    private static void check(List<Ulimit> ulimits) throws ExecutorException {
        for (Ulimit ulimit : ulimits) {
            if (!ULIMITS.contains(ulimit.name())) {
                throw refused("resource limit '" + ulimit.name() + "' is unknown; valid limits: "
                        + String.join(", ", ULIMITS.stream().sorted().toList()));
            }
            if (ulimit.hard() >= 0 && (ulimit.soft() < 0 || ulimit.soft() > ulimit.hard())) {
                throw refused("resource limit '" + ulimit.name() + "': its soft limit is above its hard limit");
            }
        }
    }

    private static Map<String, String> environment(ExecutorTask task) throws ExecutorException {
        Map<String, String> env = new LinkedHashMap<>();
        env.put("PATH", PATH);
        for (String entry : task.environment()) {
            int equals = entry.indexOf('=');
            if (equals <= 0) {
                throw refused("environment entry '" + entry + "' is not NAME=value");
            }
            passable(entry, "environment");
            env.put(entry.substring(0, equals), entry.substring(equals + 1));
        }
        env.put(TASK_ID, task.id());
        env.put("OSMIA_NODE_ID", task.nodeId());
        env.put("OSMIA_SERVICE_NAME", task.serviceName());
        env.put("OSMIA_SLOT", Long.toString(task.slot()));
        return env;
    }

    private static void passable(String text, String what) throws ExecutorException {
        if (!fits(text, 0)) {
            throw refused(
                    what + " is longer than Linux lets one argument or entry be (" + (LONGEST_WORD - 1) + " bytes)");
        }
        if (text.indexOf('\0') >= 0) {
            throw refused(what + " contains a NUL character");
        }
    }

    /** Whether Linux accepts the text, with this number of additional bytes, as one argument or environment entry. */
    static boolean fits(String text, int more) {
        return text.getBytes(StandardCharsets.UTF_8).length + more < LONGEST_WORD;
    }

    /** A permanent refusal; the task becomes REJECTED with this message. */
    static ExecutorException refused(String why) {
        return new ExecutorException("osmia/host: " + why, false);
    }
}
