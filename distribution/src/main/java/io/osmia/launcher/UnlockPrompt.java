package io.osmia.launcher;

import io.osmia.embed.flags.CertificateFolder;
import io.osmia.embed.flags.FlagRules;
import io.osmia.embed.flags.UsageException;
import io.osmia.settings.node.NodeSetting;
import java.io.Console;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Asks the user at the terminal for the unlock key, if the manager's key file is encrypted and no key was given. */
final class UnlockPrompt {

    private static final String LOCKED = "BEGIN ENCRYPTED PRIVATE KEY";

    private UnlockPrompt() {}

    /** Adds the answer to the flags. Does nothing when the key file is not encrypted or there is no terminal. */
    static void complete(Map<NodeSetting, String> flags, Path stateDir, @Nullable Console console)
            throws UsageException {
        if (console == null || !console.isTerminal() || flags.containsKey(NodeSetting.UNLOCK_KEY)) {
            return;
        }
        if (isLocked(stateDir)) {
            String key = Optional.ofNullable(console.readPassword("unlock key for %s: ", stateDir))
                    .map(String::new)
                    .map(SecretFlags::pasted)
                    .orElse("");
            FlagRules.check(NodeSetting.UNLOCK_KEY, key);
            flags.put(NodeSetting.UNLOCK_KEY, key);
        }
    }

    /** Whether the key file of the node is encrypted. */
    static boolean isLocked(Path stateDir) {
        Path key = CertificateFolder.of(stateDir).key();
        try {
            return Files.readString(key, StandardCharsets.US_ASCII).contains(LOCKED);
        } catch (IOException e) {
            return false; // missing or invalid; the node will report the problem
        }
    }
}
