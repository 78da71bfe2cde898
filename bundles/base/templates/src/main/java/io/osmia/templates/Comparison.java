package io.osmia.templates;

/** Compares values of the same type, as Go does. */
final class Comparison {

    private Comparison() {}

    static boolean equal(int at, Object a, Object b) {
        if (a instanceof Boolean && b instanceof Boolean) {
            return a.equals(b);
        }
        return compare(at, a, b) == 0;
    }

    static int compare(int at, Object a, Object b) {
        return switch (a) {
            case String text when b instanceof String other -> text.compareTo(other);
            case Long number when b instanceof Long other -> number.compareTo(other);
            case Double number when b instanceof Double other -> number.compareTo(other);
            default -> throw new Fault(at, "values of these types cannot be compared");
        };
    }
}
