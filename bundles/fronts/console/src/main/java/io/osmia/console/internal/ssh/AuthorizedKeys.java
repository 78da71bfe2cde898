package io.osmia.console.internal.ssh;

import io.osmia.text.FileErrors;
import io.osmia.text.TextFile;
import io.osmia.wire.ClientRole;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.GeneralSecurityException;
import java.security.PublicKey;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.apache.sshd.common.config.keys.AuthorizedKeyEntry;
import org.apache.sshd.common.config.keys.KeyUtils;
import org.apache.sshd.common.config.keys.PublicKeyEntryResolver;

/**
 * The keys that may log in by SSH, from a file in the format of OpenSSH's {@code authorized_keys}. Each line needs the
 * option {@code osmia-role}, and may have {@code osmia-teams}. Any other option makes the whole file invalid,
 * because it would not be enforced.
 *
 * @param keys in the order of the file
 */
record AuthorizedKeys(List<Key> keys) {

    private static final String ROLE = "osmia-role";
    private static final String TEAMS = "osmia-teams";

    private static final Set<PosixFilePermission> OTHERS_WRITE =
            EnumSet.of(PosixFilePermission.GROUP_WRITE, PosixFilePermission.OTHERS_WRITE);

    /** @param comment the text after the key, usually the name of its owner */
    record Key(PublicKey key, ClientRole role, String comment, List<String> teams) {}

    AuthorizedKeys {
        keys = List.copyOf(keys);
    }

    /** @throws IOException if the file is unreadable, is writable for other users, or has an invalid line */
    static AuthorizedKeys read(Path file) throws IOException {
        Set<PosixFilePermission> permissions = Files.getPosixFilePermissions(file);
        if (permissions.stream().anyMatch(OTHERS_WRITE::contains)) {
            throw new IOException(file + " may be written by others (" + PosixFilePermissions.toString(permissions)
                    + "), who could add their own keys; run 'chmod go-w' on it");
        }
        List<Key> keys = new ArrayList<>();
        for (TextFile.Line typed : lines(file)) {
            String line = typed.text().strip();
            if (!line.isEmpty() && !line.startsWith("#")) {
                keys.add(key(file + ", line " + typed.number(), line));
            }
        }
        return new AuthorizedKeys(keys);
    }

    private static List<TextFile.Line> lines(Path file) throws IOException {
        try {
            return TextFile.lines(file);
        } catch (IOException e) {
            throw new IOException(FileErrors.text(file, e), e);
        }
    }

    private static Key key(String where, String line) throws IOException {
        try {
            AuthorizedKeyEntry entry = AuthorizedKeyEntry.parseAuthorizedKeyEntry(line);
            Map<String, String> options = entry.getLoginOptions();
            ClientRole role = ClientRole.of(options.getOrDefault(ROLE, ""))
                    .orElseThrow(() -> new IOException(
                            where + ": the key has no role; begin the line with " + ROLE + "=\"viewer\" or " + ROLE
                                    + "=\"operator\""));
            for (String option : options.keySet()) {
                if (!option.equals(ROLE) && !option.equals(TEAMS)) {
                    throw new IOException(where + ": the option " + option + " is not supported; remove it");
                }
            }
            return new Key(resolved(where, entry), role, Objects.toString(entry.getComment(), ""),
                    teams(where, role, options));
        } catch (IllegalArgumentException e) {
            throw noKey(where, e);
        }
    }

    private static List<String> teams(String where, ClientRole role, Map<String, String> options) throws IOException {
        if (!options.containsKey(TEAMS) && role != ClientRole.DEPLOYER) {
            return List.of();
        }
        String teams = options.getOrDefault(TEAMS, "");
        if (role == ClientRole.OPERATOR || !teams.matches("[a-z0-9_-]+(,[a-z0-9_-]+)*")) {
            throw new IOException(where + ": a deployer needs an option such as " + TEAMS
                    + "=\"shop,blog\"; a viewer may have it, and an operator may not");
        }
        return List.of(teams.split(","));
    }

    private static PublicKey resolved(String where, AuthorizedKeyEntry entry) throws IOException {
        try {
            return entry.resolvePublicKey(null, PublicKeyEntryResolver.FAILING);
        } catch (GeneralSecurityException | IOException e) {
            throw noKey(where, e);
        }
    }

    private static IOException noKey(String where, Exception cause) {
        return new IOException(where + ": not a public key: " + cause.getMessage(), cause);
    }

    Optional<Key> find(PublicKey shown) {
        return keys.stream().filter(key -> KeyUtils.compareKeys(key.key(), shown)).findFirst();
    }
}
