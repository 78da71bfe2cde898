package io.osmia.templates;

import io.osmia.templates.Expression.Call;
import io.osmia.templates.Expression.Constant;
import io.osmia.templates.Expression.Dot;
import io.osmia.templates.Expression.Path;
import io.osmia.templates.Expression.Variable;
import io.osmia.templates.Statement.Assign;
import io.osmia.templates.Statement.Block;
import io.osmia.templates.Statement.Kind;
import io.osmia.templates.Statement.Print;
import io.osmia.templates.Statement.Text;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Finds names that do not exist, in all branches of a template. */
final class Checker {

    /** Placeholder for a value that is only known during an expansion. */
    private static final Object UNKNOWN = new Object();

    private final Set<String> lookups;
    private final Variables variables = new Variables();
    private final Fields example;

    Checker(Fields example, Set<String> lookups) {
        this.example = example;
        this.lookups = lookups;
        variables.declare(Evaluation.DATA, example);
    }

    void check(List<Statement> statements) {
        check(statements, example);
    }

    private void check(List<Statement> statements, Object dot) {
        for (Statement statement : statements) {
            switch (statement) {
                case Text text -> {
                    // Is not evaluated.
                }
                case Print print -> value(print.value(), dot);
                case Assign assign when assign.declares() ->
                    variables.declare(assign.variable(), value(assign.value(), dot));
                case Assign assign -> {
                    value(assign.value(), dot);
                    // The variable may have another value after the enclosing block.
                    variables.set(assign.at(), assign.variable(), UNKNOWN);
                }
                case Block block -> check(block, dot);
            }
        }
    }

    private void check(Block block, Object dot) {
        int mark = variables.mark();
        Object value = value(block.value(), dot);
        for (String name : block.variables()) {
            variables.declare(name, block.kind() == Kind.RANGE ? UNKNOWN : value);
        }
        int inside = variables.mark();
        check(block.then(), switch (block.kind()) {
            case IF -> dot;
            case WITH -> value;
            case RANGE -> UNKNOWN;
        });
        variables.reset(inside);
        check(block.otherwise(), dot);
        variables.reset(mark);
    }

    private Object value(Expression expression, Object dot) {
        return switch (expression) {
            case Constant constant -> constant.value();
            case Dot here -> dot;
            case Variable variable -> variables.get(variable.at(), variable.name());
            case Path path -> follow(path, value(path.root(), dot));
            case Call call -> {
                if (!lookups.contains(call.function())) {
                    Functions.check(call);
                }
                call.arguments().forEach(argument -> value(argument, dot));
                yield UNKNOWN;
            }
        };
    }

    private static Object follow(Path path, Object root) {
        Object value = root;
        for (String name : path.names()) {
            if (value == UNKNOWN) {
                return UNKNOWN;
            }
            value = value instanceof Map ? "" : Evaluation.field(path.at(), value, name);
        }
        return value;
    }
}
