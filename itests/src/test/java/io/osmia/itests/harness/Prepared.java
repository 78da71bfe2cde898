package io.osmia.itests.harness;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** The programs, systems and releases that {@code itests/prepare} installs. A missing one counts as {@link Wanted} says. */
public final class Prepared {

    private static final Path CACHE =
            Path.of(System.getenv().getOrDefault("XDG_CACHE_HOME", System.getenv("HOME") + "/.cache"), "osmia-long");

    private Prepared() {}

    public static Path traefik() {
        return folder("ci", "conda-ci").resolve("bin/traefik");
    }

    public static Path compose() {
        return folder("ci", "conda-ci").resolve("bin/docker-compose");
    }

    /** The prefix with OpenTofu, Vault and SeaweedFS. */
    public static Path conda() {
        return folder("long", "conda");
    }

    /** The folder in which Node.js finds oidc-provider. */
    public static Path npm() {
        return folder("long", "npm");
    }

    public static Path arm64Java() {
        return folder("long", "arm64").resolve("java");
    }

    /** A system without Java. */
    public static Path debian12() {
        return folder("long", "debian-12");
    }

    /** A system with systemd and the packages of the production guide. */
    public static Path debian13() {
        return folder("machines", "debian-13-machine");
    }

    /** A system with only systemd, SSH and ufw, and a folder from which apt installs packages. */
    public static Path bareDebian13() {
        return folder("machines", "debian-13-bare");
    }

    /** The files of a base image with the packages that the examples install. */
    public static Path debian13Image() {
        return folder("machines", "debian-13-slim");
    }

    /** The folder with the kernel of User-mode Linux. */
    public static Path uml() {
        return folder("kernel", "uml");
    }

    /** The disks for that kernel, and the SSH key of their root. */
    public static Path umlDisks() {
        return folder("kernel", "uml-disks");
    }

    static Path folder(String item, String name) {
        Path folder = CACHE.resolve(name);
        Wanted.that(Files.exists(folder.resolve(".complete")), "no " + folder + ": run 'itests/prepare " + item + "'");
        try {
            return folder.toRealPath(); // tests mount its files into containers
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
