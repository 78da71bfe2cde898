package io.osmia.importer;

/**
 * The result of an import for one object of the swarm.
 *
 * @param kind such as {@code service}
 * @param detail the reason for the outcome, or the differences from the original; may be empty
 */
public record Finding(String kind, String name, Outcome outcome, String detail) {

    /** What the import does with an object. */
    public enum Outcome {
        CREATE,
        /** A stopped service gets its tasks, or a node gets labels. */
        UPDATE,
        /** The cluster has the object already. */
        UNCHANGED,
        /** The cluster has an object with this name and other content, and keeps it. */
        DIFFERS,
        /** The object cannot be imported. */
        REFUSED,
        /** The object is left out, and no service depends on that. */
        SKIPPED,
        /** The object needs attention while the swarm runs beside the cluster. */
        WARNING;

        /** Whether the import is incomplete because of the object. */
        public boolean isProblem() {
            return this == DIFFERS || this == REFUSED;
        }
    }
}
