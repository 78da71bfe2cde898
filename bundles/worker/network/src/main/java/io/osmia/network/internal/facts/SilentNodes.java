package io.osmia.network.internal.facts;

import java.util.Set;

/** The ids of the nodes that do not answer. Plain and encrypted networks use different ports, so one kind can fail alone. */
public record SilentNodes(Set<String> plain, Set<String> encrypted) {

    public static final SilentNodes NONE = new SilentNodes(Set.of(), Set.of());

    @Override
    public String toString() {
        return plain + (encrypted.isEmpty() ? "" : ", in encrypted networks " + encrypted);
    }
}
