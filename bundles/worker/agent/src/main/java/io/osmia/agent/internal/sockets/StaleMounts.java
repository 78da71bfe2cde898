package io.osmia.agent.internal.sockets;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Brings a new socket into running containers. A bind mount refers to an inode, and a socket cannot be bound to an existing
 * one, so the mounts of a socket are stale once the node has restarted. They are found in {@code /proc}, which works with every
 * executor, and before its engine answers.
 */
final class StaleMounts {

    private static final Pattern ESCAPE = Pattern.compile("\\\\([0-7]{3})");

    private StaleMounts() {}

    /** Mounts the socket over each mount of a former socket of the same folder, in every mount namespace. */
    static void cover(Path socket) throws IOException {
        // The start of the path is left out, since mountinfo has paths relative to the root of their file system.
        String ending = "/" + socket.subpath(socket.getNameCount() - 2, socket.getNameCount());
        Set<Path> seen = new HashSet<>();
        for (ProcessHandle process : ProcessHandle.allProcesses().toList()) {
            Path folder = Path.of("/proc", Long.toString(process.pid()));
            Path namespace = folder.resolve("ns/mnt");
            if (seen.add(identity(namespace))) {
                for (String target : targets(mountInfo(folder), ending)) {
                    ForeignMount.bind(socket, namespace, target);
                }
            }
        }
    }

    /**
     * Identifies a mount namespace by its link. The link is unreadable if the process has ended, or belongs to another
     * user and the node is not root.
     */
    private static Path identity(Path namespace) {
        try {
            return Files.readSymbolicLink(namespace);
        } catch (IOException e) {
            return namespace;
        }
    }

    private static String mountInfo(Path process) {
        try {
            return new String(Files.readAllBytes(process.resolve("mountinfo")), StandardCharsets.UTF_8);
        } catch (IOException ended) {
            return "";
        }
    }

    /** The mount points whose source contains the text. The fourth field of a line is the source, the fifth the mount point. */
    static List<String> targets(String mountInfo, String source) {
        return mountInfo.lines()
                .map(line -> line.split(" ", 6))
                .filter(fields -> fields.length == 6 && fields[3].contains(source))
                .map(fields -> ESCAPE.matcher(fields[4]).replaceAll(
                        octal -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(octal.group(1), 8)))))
                .distinct()
                .toList();
    }
}
