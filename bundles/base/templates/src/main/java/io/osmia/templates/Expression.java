package io.osmia.templates;

import java.util.List;

/** An expression of a template. A pipeline is a call whose last argument is the expression before the bar. */
sealed interface Expression {

    /** The index of its start in the template. */
    int at();

    /** A text, an integer, a floating-point number or a truth value. */
    record Constant(int at, Object value) implements Expression {}

    /** The value that an enclosing {@code with} or {@code range} has set, else the data of the template. */
    record Dot(int at) implements Expression {}

    record Variable(int at, String name) implements Expression {}

    /** A chain of field names or map keys, applied to the root value. */
    record Path(int at, Expression root, List<String> names) implements Expression {}

    record Call(int at, String function, List<Expression> arguments) implements Expression {}
}
