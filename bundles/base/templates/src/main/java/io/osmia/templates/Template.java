package io.osmia.templates;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * A text with actions in the language of Go's {@code text/template}. It has no named templates, so none can call itself;
 * depth, work and length of the result are limited. Immutable.
 */
public final class Template {

    private static final String OPENING = "{{";

    private final String text;
    private final List<Statement> statements;

    private Template(String text, List<Statement> statements) {
        this.text = text;
        this.statements = statements;
    }

    /** Whether the text has any action; otherwise it expands to itself. */
    public static boolean is(String text) {
        return text.contains(OPENING);
    }

    public static Template parse(String text) throws TemplateException {
        return new Template(text, located(text, () -> Parser.parse(text)));
    }

    /**
     * Finds variables, functions and fields that do not exist, also in branches that an expansion would not reach.
     *
     * @param example has the fields that the data of an expansion will have; the keys of maps may differ
     * @param lookups names of the functions that an expansion will have beside the built-in ones
     */
    public void check(Fields example, Set<String> lookups) throws TemplateException {
        located(text, () -> {
            new Checker(example, lookups).check(statements);
            return "";
        });
    }

    /**
     * The text with the results of its actions.
     *
     * @param lookups functions beside the built-in ones, by name
     */
    public String expand(Fields data, Map<String, Lookup> lookups) throws TemplateException {
        return expand(data, lookups, new Budget());
    }

    /** The same, with a budget that other templates use too. */
    String expand(Fields data, Map<String, Lookup> lookups, Budget budget) throws TemplateException {
        return located(text, () -> new Evaluation(data, lookups, budget).run(statements));
    }

    private static <T> T located(String text, Supplier<T> work) throws TemplateException {
        try {
            return work.get();
        } catch (Fault fault) {
            String before = text.substring(0, Math.min(fault.at(), text.length()));
            long line = before.chars().filter(c -> c == '\n').count() + 1;
            int column = before.codePointCount(before.lastIndexOf('\n') + 1, before.length()) + 1;
            throw TemplateException.of(
                    "template, line " + line + ", column " + column + ": " + fault.reason(), fault.subject());
        }
    }
}
