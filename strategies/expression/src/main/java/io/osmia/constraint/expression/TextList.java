package io.osmia.constraint.expression;

import java.util.List;

/** Matches one of several strings, ignoring case. */
record TextList(List<String> texts) implements Condition {

    static TextList of(String list) {
        return new TextList(Alternatives.of(list));
    }

    @Override
    public Result check(String value) {
        return Result.of(texts.stream().anyMatch(value::equalsIgnoreCase));
    }
}
