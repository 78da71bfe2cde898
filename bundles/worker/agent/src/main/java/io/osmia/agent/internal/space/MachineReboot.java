package io.osmia.agent.internal.space;

import io.osmia.api.program.Program;
import io.osmia.api.program.ProgramResult;
import io.osmia.wire.osmia.MachineBoot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reboots this machine, if its node would start again afterwards. */
final class MachineReboot {

    private static final Duration TIME_LIMIT = Duration.ofSeconds(10);
    private static final Pattern UNIT =
            Pattern.compile("(?m)^\\d+:(?:name=systemd)?:/system\\.slice/([^/\n]+\\.service)");

    private static final List<Path> PACKAGE_LOCKS =
            Stream.of("dpkg/lock-frontend", "dpkg/lock", "rpm/.rpm.lock").map(Path.of("/var/lib")::resolve).toList();

    private MachineReboot() {}

    /** Returns the present boot, after beginning to end it if it has this id. */
    static MachineBoot end(String bootId) throws IOException {
        MachineBoot boot = MachineBoot.newBuilder()
                .setId(Files.readString(Path.of("/proc/sys/kernel/random/boot_id")).strip())
                .setRebootRequired(isRequired())
                .setRefusal(refusal().orElse(""))
                .build();
        if (boot.getId().equals(bootId) && boot.getRefusal().isEmpty()) {
            if (isInstalling()) {
                throw new IOException("its package manager is running");
            }
            ProgramResult result = Program.of("systemctl", "reboot").runUninterruptibly(TIME_LIMIT);
            if (!result.succeeded()) {
                throw new IOException("systemctl reboot has failed: " + result.errors().strip());
            }
        }
        return boot;
    }

    private static boolean isRequired() throws IOException {
        Instant booted = ProcessHandle.of(1).flatMap(init -> init.info().startInstant()).orElse(Instant.MAX);
        return Files.exists(Path.of("/run/reboot-required"))
                || new InstalledKernels(Path.of("/boot")).hasNewerThan(System.getProperty("os.version", ""), booted);
    }

    /** Reads the kernel's list of locks, since taking one would make the package manager fail. The round repeats its request. */
    private static boolean isInstalling() throws IOException {
        String held = Files.readString(Path.of("/proc/locks"));
        for (Path lock : PACKAGE_LOCKS) {
            if (Files.exists(lock) && held.contains(":" + Files.getAttribute(lock, "unix:ino") + " ")) {
                return true;
            }
        }
        return false;
    }

    private static Optional<String> refusal() throws IOException {
        Matcher unit = UNIT.matcher(Files.readString(Path.of("/proc/self/cgroup")));
        // A node that a CI runner or cron has started is in a unit too, but is not its main process.
        boolean isService = unit.find() && "root".equals(System.getProperty("user.name"))
                && property(unit.group(1), "MainPID").equals(Long.toString(ProcessHandle.current().pid()));
        if (!isService) {
            return Optional.of("its node is not a systemd service of root; reboot it yourself");
        }
        return property(unit.group(1), "UnitFileState").equals("enabled") ? Optional.empty()
                : Optional.of("its node would not start again; run 'systemctl enable " + unit.group(1) + "' there");
    }

    private static String property(String unit, String name) throws IOException {
        return Program.of("systemctl", "show", "--value", "--property=" + name, unit).runUninterruptibly(TIME_LIMIT)
                .output().strip();
    }
}
