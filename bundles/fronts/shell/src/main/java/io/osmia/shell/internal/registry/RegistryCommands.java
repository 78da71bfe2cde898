package io.osmia.shell.internal.registry;

import io.osmia.model.ImageReference;
import io.osmia.shell.internal.command.Entry;
import io.osmia.shell.internal.command.Failure;
import java.util.List;

/** {@code osmia registry}. */
public final class RegistryCommands {

    public static final Entry GROUP = Entry.group(
            "registry",
            "Store credentials for private images in the cluster.",
            List.of(
                    Entry.command("login", RegistryLogin::new).calling("Registries/Login"),
                    Entry.command("ls", RegistryLs::new).calling("Control/ListSecrets"),
                    Entry.command("logout", RegistryLogout::new).calling("Control/RemoveSecret")));

    private RegistryCommands() {}

    /** The registry in the form that image references use. */
    static String registry(String given) {
        return ImageReference.registry(given).orElseThrow(() -> Failure.usage(
                "'" + given + "' is not a registry; write it as docker.io or registry.example:5000"));
    }
}
