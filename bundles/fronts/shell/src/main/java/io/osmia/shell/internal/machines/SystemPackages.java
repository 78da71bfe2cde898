package io.osmia.shell.internal.machines;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Chooses the packages of a machine's own system. */
record SystemPackages(Machine machine) {

    enum Engine {
        docker, podman
    }

    /** The wanted engine, else the one that the machine has, else the one of its system. */
    Engine engine(Optional<Engine> wanted) {
        boolean takesDocker =
                machine.has("dockerd") || (!machine.has("podman") && packageOf(Engine.docker).isPresent());
        return wanted.orElse(takesDocker ? Engine.docker : Engine.podman);
    }

    private Optional<String> packageOf(Engine engine) {
        if (engine == Engine.podman) {
            // Amazon Linux has none, and these have Podman 3.
            return machine.is("amzn") || machine.isBefore("ubuntu", 23) || machine.isBefore("debian", 12)
                    ? Optional.empty()
                    : Optional.of("podman");
        }
        if (machine.has("apt-get")) {
            return Optional.of("docker.io");
        }
        return machine.is("amzn") ? Optional.of("docker") : Optional.empty();
    }

    /** What the machine lacks for a node. */
    List<String> forNode(Engine engine, boolean wireGuard) {
        Map<String, String> byProgram =
                new TreeMap<>(Map.of("ip", machine.has("apt-get") ? "iproute2" : "iproute", "nft", "nftables",
                        "rsync", "rsync", "tar", "tar", "git", "git"));
        if (offersRestic()) {
            byProgram.put("restic", "restic");
        }
        String program = engine == Engine.docker ? "dockerd" : "podman";
        if (!machine.has(program)) {
            byProgram.put(program, packageOf(engine).orElseThrow(() -> machine.refusal("runs " + machine.system()
                    + ", which has no usable package of " + engine
                    + "; install it there, or choose the other engine with --engine")));
        }
        byProgram.keySet().removeIf(machine::has);
        List<String> packages = Stream
                .concat(byProgram.values().stream(), wireGuard ? forWireGuard().stream() : Stream.empty()).toList();
        if (!packages.isEmpty() && !hasPackageManager()) {
            throw machine.refusal("has neither apt nor dnf; install " + String.join(", ", packages) + " there");
        }
        return packages;
    }

    /** An upgraded cluster needs WireGuard for its second node, or when it is turned on. */
    List<String> forUpgrade() {
        return machine.has("apt-get") ? forWireGuard() : List.of();
    }

    private List<String> forWireGuard() {
        List<String> packages = new ArrayList<>(machine.has("wg") ? List.of() : List.of("wireguard-tools"));
        if (machine.has("apt-get") && !machine.has("wireguard") && !machine.has("wireguard-go")) {
            packages.add("wireguard-go");
        }
        return packages;
    }

    private boolean hasPackageManager() {
        return machine.has("apt-get") || machine.has("dnf");
    }

    private boolean offersRestic() {
        return machine.has("apt-get") ? !machine.isBefore("ubuntu", 23) && !machine.isBefore("debian", 12)
                : machine.is("fedora") || machine.has("epel");
    }

    /** Why the machine will not be able to back up volumes. */
    Optional<String> lackOfRestic() {
        boolean lacks = machine.has("restic") ? machine.hasOldRestic() : !offersRestic();
        return !lacks ? Optional.empty()
                : Optional.of(machine.name() + " needs restic 0.14 or later for backups to a repository, and "
                        + machine.system() + " has no such package; put a release of restic into /usr/local/bin there");
    }
}
