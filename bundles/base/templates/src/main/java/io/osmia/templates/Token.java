package io.osmia.templates;

/**
 * A token of the template language.
 *
 * @param text for a string its value, else as in the template
 * @param at index in the text of the template
 * @param spaced whether there is space before it: {@code .A.B} is one value, {@code .A .B} are two
 */
record Token(Type type, String text, int at, boolean spaced) {

    enum Type {
        /** Text outside of actions. */
        TEXT,
        OPEN,
        CLOSE,
        WORD,
        FIELD,
        DOT,
        VARIABLE,
        STRING,
        CHARACTER,
        NUMBER,
        SYMBOL,
        /** The end of the template. */
        END
    }

    boolean is(Type wanted, String content) {
        return type == wanted && text.equals(content);
    }
}
