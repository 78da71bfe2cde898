package io.osmia.constraint.expression;

import io.osmia.api.NodeFacts;
import io.osmia.api.scheduling.ConstraintEvaluator;
import io.osmia.api.scheduling.NodePredicate;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.osgi.service.component.annotations.Component;

/**
 * Constraints such as {@code where==node.labels.zone in (a|b)} (rule 3.10.1). The condition is the value of an ordinary
 * constraint, so any client can send it. The syntax of values has no comma and no {@code <}: hence {@code |} and {@code
 * lt}.
 */
@Component
public final class WhereConstraints implements ConstraintEvaluator {

    private static final String KEY = "where";

    private static final Pattern SYNTAX = Pattern.compile(
            "(?:(?<key>[^\\s()]+)|version\\s*\\(\\s*(?<versioned>[^\\s()]+)\\s*\\))"
                    + "\\s+(?:in\\s*\\((?<list>[^()]*)\\)|(?<comparison>lt|le|gt|ge)\\s+(?<limit>\\S+))");

    @Override
    public Set<String> keys() {
        return Set.of(KEY);
    }

    @Override
    public NodePredicate compile(String key, Operator operator, String value) {
        Matcher syntax = SYNTAX.matcher(value);
        if (!syntax.matches()) {
            throw new IllegalArgumentException("'" + value + "' is not a condition; it has to be KEY in (A|B), "
                    + "KEY lt|le|gt|ge NUMBER or version(KEY) lt|le|gt|ge VERSION");
        }
        boolean versions = syntax.group("versioned") != null;
        Attribute attribute = Attribute.of(syntax.group(versions ? "versioned" : "key"));
        return new Where(attribute, condition(syntax, attribute, versions), operator);
    }

    private static Condition condition(Matcher syntax, Attribute attribute, boolean versions) {
        if (syntax.group("list") == null) {
            Comparison comparison = Comparison.of(syntax.group("comparison"));
            String limit = syntax.group("limit");
            return versions ? VersionLimit.of(comparison, limit) : NumberLimit.of(comparison, limit);
        }
        if (versions) {
            throw new IllegalArgumentException("versions can only be compared with lt, le, gt and ge");
        }
        String list = syntax.group("list");
        return attribute.isAddress() ? AddressList.of(list) : TextList.of(list);
    }

    /** As with other constraints, {@code !=} turns the result around, but not for a value that cannot be read. */
    private record Where(Attribute attribute, Condition condition, Operator operator) implements NodePredicate {

        @Override
        public boolean test(NodeFacts node) {
            return switch (condition.check(attribute.value(node))) {
                case MET -> operator == Operator.EQUAL;
                case NOT_MET -> operator == Operator.NOT_EQUAL;
                case UNREADABLE -> false;
            };
        }

        @Override
        public String explain(NodeFacts node) {
            return attribute.key() + " is \"" + attribute.value(node) + "\"";
        }
    }
}
