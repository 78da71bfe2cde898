package io.osmia.executor.podman.internal;

import com.google.gson.JsonObject;
import io.osmia.api.executor.Driver;
import io.osmia.api.executor.ExecutorException;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Converts the log driver of a task, which is written for Docker, to Podman's format (rule 6.15.14). */
final class LogSettings {

    /** Docker's drivers that write to files. */
    static final List<String> DOCKER_FILES = List.of("json-file", "local");

    /** Podman's driver that writes to a file. */
    static final String FILE = "k8s-file";

    private static final long DEFAULT_BYTES = 30L << 20;

    private static final Pattern SIZE = Pattern.compile("([0-9]{1,12})([kmg]?)b?");
    private static final Pattern COUNT = Pattern.compile("[1-9][0-9]{0,5}");

    private LogSettings() {}

    static void addTo(JsonObject request, Driver driver) throws ExecutorException {
        if (driver.equals(Driver.NONE)) {
            return;
        }
        JsonObject log = new JsonObject();
        // Docker's driver local keeps five files of 20 MiB by default.
        boolean local = driver.name().equals("local");
        long size = local ? 20L << 20 : 0;
        long files = local ? 5 : 1;
        for (Map.Entry<String, String> option : driver.options().entrySet()) {
            switch (option.getKey()) {
                case "max-size" -> size = size(option.getValue());
                case "max-file" -> files = files(option.getValue());
                case "tag" -> log.add("options", Json.object(Map.of("tag", option.getValue())));
                case "compress", "mode", "max-buffer-size" -> {
                    // Podman has no rotated files to compress, and no remote driver for which it would buffer.
                }
                default -> throw Refusals.never("log option '" + option.getKey()
                        + "' is not one of max-size, max-file, tag, compress, mode, max-buffer-size");
            }
        }
        if (size > 0) {
            // Podman has a single file, which gets the space of all of Docker's files.
            log.addProperty("size", Math.min(size, Long.MAX_VALUE / files) * files);
        }
        // Podman's default driver may be journald, which ignores the size.
        boolean toFile = DOCKER_FILES.contains(driver.name()) || (driver.name().isEmpty() && size > 0);
        Json.addUnlessEmpty(log, "driver", toFile ? FILE : driver.name());
        if (log.has("driver")) {
            dropUnusedTag(log, Json.text(log, "driver"));
        }
        request.add("log_configuration", log);
    }

    /** Adapts a request that has a tag and leaves the driver to Podman. */
    static void adaptToDefaultDriver(JsonObject request, PodmanInfo info)
            throws UnavailableException, InterruptedException {
        JsonObject log = Json.object(request, "log_configuration");
        if (log.has("options") && !log.has("driver")) {
            dropUnusedTag(log, Json.text(Json.object(info.get(), "host"), "logDriver"));
        }
    }

    /** Only the journal stores a tag. With other drivers Podman 6 refuses the option, which earlier versions ignore. */
    private static void dropUnusedTag(JsonObject log, String driver) {
        if (!driver.equals("journald")) {
            log.remove("options");
        }
    }

    /** Bounds a log file unless the task or Podman's configuration does. Other drivers ignore the size. */
    static void bound(JsonObject request) {
        JsonObject log = Json.object(request, "log_configuration");
        if (!log.has("size") && !isBoundedByPodman()) {
            log.addProperty("size", DEFAULT_BYTES);
            request.add("log_configuration", log);
        }
    }

    /** The same bound for a request in Docker's format. */
    static Map<String, String> boundAsOptions() {
        return isBoundedByPodman() ? Map.of() : Map.of("max-size", Long.toString(DEFAULT_BYTES));
    }

    /** Podman's API does not show this setting, but Podman runs on this machine. */
    private static boolean isBoundedByPodman() {
        return Stream.of("/etc", System.getProperty("user.home") + "/.config")
                .map(folder -> folder + "/containers/containers.conf")
                .flatMap(file -> Stream.concat(Stream.of(new File(file)),
                        Stream.ofNullable(new File(file + ".d").listFiles()).flatMap(Stream::of)))
                .anyMatch(LogSettings::setsSize);
    }

    private static boolean setsSize(File configuration) {
        try {
            return Files.readAllLines(configuration.toPath()).stream()
                    .anyMatch(line -> line.strip().startsWith("log_size_max"));
        } catch (IOException absent) {
            return false;
        }
    }

    private static long size(String text) throws ExecutorException {
        Matcher size = SIZE.matcher(text.toLowerCase(Locale.ROOT));
        if (!size.matches()) {
            throw Refusals.never("log option max-size '" + text + "' is not a size such as 10m");
        }
        long number = Long.parseLong(size.group(1));
        return switch (size.group(2)) {
            case "k" -> number << 10;
            case "m" -> number << 20;
            case "g" -> number << 30;
            default -> number;
        };
    }

    private static long files(String text) throws ExecutorException {
        if (!COUNT.matcher(text).matches()) {
            throw Refusals.never("log option max-file '" + text + "' is not a number from 1 to 999999");
        }
        return Long.parseLong(text);
    }
}
