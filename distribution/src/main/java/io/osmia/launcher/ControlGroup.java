package io.osmia.launcher;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/**
 * A control group in the hierarchy that has the CPU controller.
 *
 * @param top the root of that hierarchy
 * @param unified whether it has version 2, and with that all other controllers
 */
record ControlGroup(Path top, Path folder, boolean unified) {

    /** @param process its folder in {@code /proc} */
    static ControlGroup of(Path process, Path mounts) {
        boolean unified = Files.exists(mounts.resolve("cgroup.controllers"));
        Path top = unified ? mounts : mounts.resolve("cpu");
        for (String line : read(process.resolve("cgroup")).split("\n", -1)) {
            String[] fields = line.split(":", 3);
            if (fields.length == 3 && List.of(fields[1].split(",", -1)).contains(unified ? "" : "cpu")) {
                return new ControlGroup(top, top.resolve(fields[2].substring(1)), unified);
            }
        }
        return new ControlGroup(top, top, unified);
    }

    /** Empty if this kernel has no such file. */
    static String read(Path file) {
        try {
            return Files.readString(file).strip();
        } catch (IOException e) {
            return "";
        }
    }

    String get(String file) {
        return read(folder.resolve(file));
    }

    /** The number in a file such as {@code 100}, {@code max} or {@code default 100}; 0 without the file. */
    long number(String file) {
        String word = get(file).replace("default ", "").split("\n", 2)[0];
        return word.equals("max") ? Long.MAX_VALUE : word.isEmpty() ? 0 : Long.parseLong(word);
    }

    boolean isTop() {
        return folder.equals(top);
    }

    boolean isService() {
        return folder.toString().endsWith(".service");
    }

    ControlGroup parent() {
        return isTop() ? this : new ControlGroup(top, Objects.requireNonNull(folder.getParent()), unified);
    }

    /** The group that competes with other services: with DelegateSubgroup the parent. */
    ControlGroup unit() {
        return !isService() && !folder.toString().endsWith(".scope") && parent().isService() ? parent() : this;
    }

    String cpuWeightFile() {
        return unified ? "cpu.weight" : "cpu.shares";
    }

    long usualCpuWeight() {
        return unified ? 100 : 1024;
    }
}
