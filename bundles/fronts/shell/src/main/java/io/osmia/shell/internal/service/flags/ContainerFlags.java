package io.osmia.shell.internal.service.flags;

import com.google.protobuf.BoolValue;
import io.osmia.client.text.Numbers;
import io.osmia.client.text.ShellWords;
import io.osmia.model.GoDuration;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.Heading;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The flags for the program of a task. Values are not split at commas. */
@Heading(ListFlags.PROGRAM)
final class ContainerFlags {

    private static final int MOST_OOM_SCORE = 1000;

    @Option(names = "--image", paramLabel = "IMAGE", description = "Image of the tasks; osmia/host runs a program directly on the node.")
    private @Nullable String image;

    @Option(names = "--command", paramLabel = "WORD", description = "Command to run, one word per flag. Repeatable.")
    private @Nullable List<String> command;

    @Option(names = "--entrypoint", paramLabel = "LINE", description = "Command to run as one string, which is split into words as a shell does.")
    private @Nullable String entrypoint;

    @Option(names = "--args", paramLabel = "WORD", description = "Arguments of the program, one per flag. Repeatable.")
    private @Nullable List<String> args;

    @Option(names = "--hostname", paramLabel = "NAME", description = "Host name inside the container.")
    private @Nullable String hostname;

    @Option(names = {"-w", "--dir", "--workdir"}, paramLabel = "PATH", description = "Working directory.")
    private @Nullable String dir;

    @Option(names = {"-u", "--user"}, paramLabel = "USER", description = "User to run as.")
    private @Nullable String user;

    @Option(names = "--stop-signal", paramLabel = "SIGNAL", description = "Signal to stop a task.")
    private @Nullable String stopSignal;

    @Option(names = "--stop-grace-period", paramLabel = "TIME", description = "Time from the stop signal to SIGKILL.")
    private @Nullable String stopGracePeriod;

    @Option(names = {"-t",
        "--tty"}, arity = "0..1", paramLabel = "true|false", fallbackValue = "true", description = "Allocate a pseudo-TTY for each task.")
    private @Nullable Boolean tty;

    @Option(names = "--open-stdin", arity = "0..1", paramLabel = "true|false", fallbackValue = "true", description = "Keep standard input of the tasks open.")
    private @Nullable Boolean openStdin;

    @Option(names = "--init", arity = "0..1", paramLabel = "true|false", fallbackValue = "true", description = "Run an init process in each container.")
    private @Nullable Boolean init;

    @Option(names = "--oom-score-adj", paramLabel = "N", description = "OOM score adjustment: the higher it is, the sooner the kernel kills the task when memory runs out.")
    private @Nullable String oomScoreAdj;

    /** Takes the words behind the flags as Docker does: the image, then the arguments of its entry point. */
    void take(List<String> words) {
        if (args != null && words.size() > 1) {
            throw Failure.usage("give the arguments either with --args or after the image");
        }
        image = words.getFirst();
        if (words.size() > 1) {
            args = words.subList(1, words.size());
        }
    }

    boolean namesImage() {
        return image != null && !image.isEmpty();
    }

    void mergeInto(ServiceSpec.Builder service) {
        if (!isGiven()) {
            return;
        }
        ContainerSpec.Builder spec = service.getTaskBuilder().getContainerBuilder();
        mergeProgram(spec);
        mergeSurroundings(spec);
        mergeRest(spec);
    }

    private boolean isGiven() {
        Object[] flags = {
            image, command, entrypoint, args, hostname, dir, user, stopSignal, stopGracePeriod, tty,
            openStdin, init, oomScoreAdj
        };
        for (Object flag : flags) {
            if (flag != null) {
                return true;
            }
        }
        return false;
    }

    private void mergeProgram(ContainerSpec.Builder spec) {
        if (image != null) {
            spec.setImage(image);
        }
        if (command != null) {
            spec.clearCommand().addAllCommand(command);
        }
        if (entrypoint != null) {
            if (command != null) {
                throw Failure.usage("give either --command or --entrypoint");
            }
            spec.clearCommand().addAllCommand(ShellWords.of("--entrypoint", entrypoint));
        }
        if (args != null) {
            spec.clearArgs().addAllArgs(args);
        }
    }

    private void mergeSurroundings(ContainerSpec.Builder spec) {
        if (hostname != null) {
            spec.setHostname(hostname);
        }
        if (dir != null) {
            spec.setDir(dir);
        }
        if (user != null) {
            spec.setUser(user);
        }
        if (stopSignal != null) {
            spec.setStopSignal(stopSignal);
        }
        if (stopGracePeriod != null) {
            spec.setStopGracePeriod(GoDuration.parse(stopGracePeriod));
        }
    }

    private void mergeRest(ContainerSpec.Builder spec) {
        if (tty != null) {
            spec.setTty(tty);
        }
        if (openStdin != null) {
            spec.setOpenStdin(openStdin);
        }
        if (init != null) {
            spec.setInit(BoolValue.of(init));
        }
        if (oomScoreAdj != null) {
            spec.setOomScoreAdj(Numbers.between(-MOST_OOM_SCORE, MOST_OOM_SCORE, "--oom-score-adj", oomScoreAdj));
        }
    }
}
