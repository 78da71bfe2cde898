package io.osmia.templates;

import java.util.List;

/** A part of a template. */
public sealed interface Statement {

    record Text(int at, String text) implements Statement {}

    record Print(Expression value) implements Statement {}

    /**
     * @param declares whether this is a new variable, not a new value for an existing one
     */
    record Assign(int at, String variable, boolean declares, Expression value) implements Statement {}

    /** The keyword of a {@link Block}. */
    enum Kind {
        IF,
        WITH,
        RANGE
    }

    /**
     * @param variables names that it declares; two only for a range
     * @param otherwise the statements after {@code else}
     */
    record Block(
            Kind kind, int at, List<String> variables, Expression value, List<Statement> then,
            List<Statement> otherwise)
            implements Statement {}
}
