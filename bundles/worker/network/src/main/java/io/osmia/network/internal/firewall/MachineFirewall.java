package io.osmia.network.internal.firewall;

import io.osmia.network.internal.kernel.Machine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.OptionalInt;

/** Reads the firewall of the machine, if that is ufw or firewalld. It starts a program only after a change of the rules. Thread-safe. */
public final class MachineFirewall {

    private final Machine machine;
    private final Path root;
    // guarded by this
    private OptionalInt listedGeneration = OptionalInt.empty();
    private Optional<InputRules> ofFirewalld = Optional.empty();

    /** @param root the machine's root folder */
    public MachineFirewall(Machine machine, Path root) {
        this.machine = machine;
        this.root = root;
    }

    public synchronized Optional<InputRules> rules() throws IOException, InterruptedException {
        Optional<InputRules> ofUfw = Ufw.read(root);
        if (ofUfw.isPresent() || Files.notExists(root.resolve("run/firewalld"))) {
            return ofUfw;
        }
        OptionalInt generation = machine.rulesGeneration();
        if (generation.isEmpty() || !generation.equals(listedGeneration)) {
            ofFirewalld = machine.run("nft", "list", "tables", "inet").lines().anyMatch("table inet firewalld"::equals)
                    ? Firewalld.translate(machine.run("nft", "list", "table", "inet", "firewalld"))
                    : Optional.empty();
            listedGeneration = generation;
        }
        return ofFirewalld;
    }
}
