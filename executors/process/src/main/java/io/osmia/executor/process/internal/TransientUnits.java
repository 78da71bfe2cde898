package io.osmia.executor.process.internal;

import io.osmia.api.program.Program;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Creates units of systemd for the tasks of a node. They need no files, so they also serve a unit that the operator has written.
 *
 * @param node the name of the node's own service
 * @param folder that of the executor
 */
record TransientUnits(String node, Path folder) {

    /** Empty unless this is the main process of a system service, and runs as root. */
    static Optional<TransientUnits> ofThisProcess(Path folder) {
        boolean allowed = Long.toString(ProcessHandle.current().pid()).equals(System.getenv("SYSTEMD_EXEC_PID"))
                && "root".equals(System.getProperty("user.name"))
                && Files.isDirectory(Path.of("/run/systemd/system"));
        return ServiceUnit.own().filter(unit -> allowed && !unit.ofUser())
                .map(unit -> new TransientUnits(unit.name(), folder.toAbsolutePath()));
    }

    /** Such as {@code osmia-processes.scope} for the suffix {@code .scope}. */
    private String name(String suffix) {
        return node.substring(0, node.lastIndexOf('.')).replace('@', '-') + "-processes" + suffix;
    }

    String scope() {
        return name(".scope");
    }

    /** This unit lasts until the shutdown, and the node may get another state directory before. */
    String stopService() {
        return name("-stop-%08x.service".formatted(folder.toString().hashCode()));
    }

    /** The program that creates a unit that a shutdown stops after the node. Errors are part of its output. */
    Program systemdRun(String name, String... arguments) {
        List<String> words = new ArrayList<>(
                List.of("systemd-run", "--quiet", "--collect", "--unit=" + name, "--property=Before=" + node));
        words.addAll(List.of(arguments));
        return Program.of(words).mergeErrors();
    }
}
