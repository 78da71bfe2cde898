package io.osmia.shell.internal.service;

import com.google.protobuf.BoolValue;
import io.osmia.shell.internal.text.GoDuration;
import io.osmia.shell.internal.text.Numbers;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** What a task runs. Words are taken as they are; commas do not divide them. */
final class ContainerFlags {

    private static final int MOST_OOM_SCORE = 1000;

    @Option(names = "--image", paramLabel = "IMAGE", description = "What to run; osmia/host runs a program of the node.")
    private @Nullable String image;

    @Option(names = "--command", paramLabel = "WORD", description = "The program, one word each time. Repeatable.")
    private @Nullable List<String> command;

    @Option(names = "--args", paramLabel = "WORD", description = "Its arguments, one each time. Repeatable.")
    private @Nullable List<String> args;

    @Option(names = "--env", paramLabel = "KEY[=VALUE]", description = "Environment; replaces all. Without a value: the one it has here. Repeatable.")
    private @Nullable List<String> env;

    @Option(names = "--env-file", paramLabel = "FILE", description = "Environment from a file with KEY=VALUE in each line; --env goes before it. Repeatable.")
    private @Nullable List<Path> envFiles;

    @Option(names = "--hostname", paramLabel = "NAME", description = "Host name inside the container.")
    private @Nullable String hostname;

    @Option(names = "--dir", paramLabel = "PATH", description = "Working directory.")
    private @Nullable String dir;

    @Option(names = "--user", paramLabel = "USER", description = "User to run as.")
    private @Nullable String user;

    @Option(names = "--stop-signal", paramLabel = "SIGNAL", description = "Signal that asks it to end.")
    private @Nullable String stopSignal;

    @Option(names = "--stop-grace-period", paramLabel = "TIME", description = "From that signal to SIGKILL.")
    private @Nullable String stopGracePeriod;

    @Option(names = "--tty", arity = "0..1", paramLabel = "true|false", fallbackValue = "true", description = "Give it a terminal.")
    private @Nullable Boolean tty;

    @Option(names = "--open-stdin", arity = "0..1", paramLabel = "true|false", fallbackValue = "true", description = "Keep its input open.")
    private @Nullable Boolean openStdin;

    @Option(names = "--init", arity = "0..1", paramLabel = "true|false", fallbackValue = "true", description = "Run an init process in it.")
    private @Nullable Boolean init;

    @Option(names = "--oom-score-adj", paramLabel = "N", description = "How readily the kernel kills it for memory.")
    private @Nullable String oomScoreAdj;

    @Option(names = "--ulimit", paramLabel = "NAME=SOFT[:HARD]", description = "Process limit; replaces all. Repeatable.")
    private @Nullable List<String> ulimits;

    boolean namesImage() {
        return image != null && !image.isEmpty();
    }

    /** @param own the environment of whoever types: a variable without a value is taken from it */
    void mergeInto(ServiceSpec.Builder service, Map<String, String> own) {
        if (!isGiven()) {
            return;
        }
        ContainerSpec.Builder spec = service.getTaskBuilder().getContainerBuilder();
        mergeProgram(spec, own);
        mergeSurroundings(spec);
        mergeRest(spec);
    }

    private boolean isGiven() {
        Object[] flags = {
            image, command, args, env, envFiles, hostname, dir, user, stopSignal, stopGracePeriod, tty, openStdin, init,
            oomScoreAdj, ulimits
        };
        for (Object flag : flags) {
            if (flag != null) {
                return true;
            }
        }
        return false;
    }

    private void mergeProgram(ContainerSpec.Builder spec, Map<String, String> own) {
        if (image != null) {
            spec.setImage(image);
        }
        if (command != null) {
            spec.clearCommand().addAllCommand(command);
        }
        if (args != null) {
            spec.clearArgs().addAllArgs(args);
        }
        if (env != null || envFiles != null) {
            spec.clearEnv().addAllEnv(environment(own));
        }
    }

    /** With files, a variable that is given several times has its last value; those of files come first. */
    private List<String> environment(Map<String, String> own) {
        if (envFiles == null) {
            return EntryText.environment(EntryFlags.given(env), own);
        }
        List<String> variables = List.of();
        for (Path file : envFiles) {
            variables = EntryFlags.variables(variables, EnvFile.read(file, own), null);
        }
        return EntryFlags.variables(variables, EntryText.environment(EntryFlags.given(env), own), null);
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
        if (ulimits != null) {
            spec.clearUlimits();
            ulimits.forEach(ulimit -> spec.addUlimits(EntryText.ulimit(ulimit)));
        }
    }
}
