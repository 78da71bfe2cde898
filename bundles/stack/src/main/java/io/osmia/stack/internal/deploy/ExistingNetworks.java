package io.osmia.stack.internal.deploy;

import io.osmia.stack.internal.spec.Namespace;
import io.osmia.stack.internal.spec.NormalForm;
import io.osmia.stack.internal.spec.StackSpecs.Declared;
import io.osmia.stack.internal.yaml.Findings;
import io.osmia.wire.swarmkit.NetworkSpec;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/** Compares a network of a file with the one of its name in the cluster, which cannot be changed. */
final class ExistingNetworks {

    private ExistingNetworks() {}

    static void check(Declared<NetworkSpec> wanted, NetworkSpec stored, Namespace namespace, Findings findings) {
        if (!wanted.external() && !namespace.owns(stored.getAnnotations())) {
            throw wanted.source().problem("network " + wanted.name()
                    + " exists and does not belong to this stack; to use it, write 'external: true'");
        }
        require(wanted, stored, "internal", NetworkSpec::getInternal);
        require(wanted, stored, "encrypted",
                spec -> spec.getDriverConfig().containsOptions("encrypted"));
        List<String> differences = new ArrayList<>(NormalForm.differences(wanted.spec(), stored));
        // Clients differ in whether they name the default driver.
        differences.removeIf(path -> path.startsWith("ipam") && wanted.spec().getIpam().getConfigsList().equals(
                stored.getIpam().getConfigsList().stream().map(config -> config.toBuilder().clearFamily().build())
                        .toList()));
        if (!wanted.external() && !differences.isEmpty()) {
            findings.warn(wanted.source(),
                    "network " + wanted.name() + " keeps its present " + String.join(", ", differences)
                            + ": a network cannot be changed; give it another name, or remove the stack first");
        }
    }

    private static void require(Declared<NetworkSpec> wanted, NetworkSpec stored, String protection,
            Predicate<NetworkSpec> has) {
        if (has.test(wanted.spec()) && !has.test(stored)) {
            throw wanted.source().problem("network " + wanted.name() + " exists and is not " + protection
                    + ", and a network cannot be changed; give it another 'name', and the services move to the new one");
        }
    }
}
