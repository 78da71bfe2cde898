package io.osmia.itests.input;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The content of a state directory, for detecting changes. Caches and the owner of the lock are left out. */
final class StateTree {

    /** Even a start that fails replaces the sockets that a killed node has left, and a slow one probes the disk. */
    private static final Set<String> TRANSIENT = Set.of("docker.sock", "node.sock", "osmia.sock.cli", "worker/probe");

    private StateTree() {}

    /** Each path with its mode; for files also modification time and content. */
    static Map<String, String> of(Path stateDir) throws IOException, NoSuchAlgorithmException {
        Map<String, String> tree = new TreeMap<>();
        try (Stream<Path> paths = Files.walk(stateDir)) {
            for (Path path : paths.toList()) {
                String name = stateDir.relativize(path).toString();
                if (!name.startsWith("felix-cache") && !TRANSIENT.contains(name)) {
                    tree.put(name, describe(path, !name.equals("node.lock")));
                }
            }
        }
        return tree;
    }

    /** The entries that differ. */
    static Set<String> difference(Map<String, String> before, Map<String, String> after) {
        Set<String> difference = new TreeSet<>();
        before.forEach((path, state) -> {
            if (!state.equals(after.get(path))) {
                difference.add("before: " + path + " " + state);
            }
        });
        after.forEach((path, state) -> {
            if (!state.equals(before.get(path))) {
                difference.add("after: " + path + " " + state);
            }
        });
        return difference;
    }

    private static String describe(Path path, boolean withContent) throws IOException, NoSuchAlgorithmException {
        PosixFileAttributes attributes =
                Files.readAttributes(path, PosixFileAttributes.class, LinkOption.NOFOLLOW_LINKS);
        String mode = PosixFilePermissions.toString(attributes.permissions());
        if (!attributes.isRegularFile() || !withContent) {
            return mode;
        }
        byte[] hash = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(path));
        return mode + " " + attributes.lastModifiedTime() + " " + HexFormat.of().formatHex(hash);
    }
}
