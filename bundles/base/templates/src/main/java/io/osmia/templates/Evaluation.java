package io.osmia.templates;

import io.osmia.templates.Expression.Call;
import io.osmia.templates.Expression.Constant;
import io.osmia.templates.Expression.Dot;
import io.osmia.templates.Expression.Path;
import io.osmia.templates.Expression.Variable;
import io.osmia.templates.Statement.Assign;
import io.osmia.templates.Statement.Block;
import io.osmia.templates.Statement.Print;
import io.osmia.templates.Statement.Text;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** One expansion of a template. A value is a text, a long, a double, a truth value, a map of texts, or has fields. */
final class Evaluation {

    /** The variable with the data of the template. */
    static final String DATA = "$";

    private final Fields data;
    private final Map<String, Lookup> lookups;
    private final Variables variables = new Variables();
    private final Budget budget;
    private final Output result;

    Evaluation(Fields data, Map<String, Lookup> lookups, Budget budget) {
        this.data = data;
        this.lookups = lookups;
        this.budget = budget;
        this.result = new Output(budget);
        variables.declare(DATA, data);
    }

    String run(List<Statement> statements) {
        run(statements, data);
        return result.toString();
    }

    private void run(List<Statement> statements, Object dot) {
        for (Statement statement : statements) {
            switch (statement) {
                case Text text -> result.append(text.at(), text.text());
                case Print print -> result.append(print.value().at(), Texts.of(value(print.value(), dot)));
                case Assign assign when assign.declares() ->
                    variables.declare(assign.variable(), value(assign.value(), dot));
                case Assign assign -> variables.set(assign.at(), assign.variable(), value(assign.value(), dot));
                case Block block -> {
                    int mark = variables.mark();
                    run(block, dot);
                    variables.reset(mark);
                }
            }
        }
    }

    private void run(Block block, Object dot) {
        Object value = value(block.value(), dot);
        if (block.kind() == Statement.Kind.RANGE) {
            range(block, value, dot);
            return;
        }
        block.variables().forEach(name -> variables.declare(name, value));
        if (!Functions.truth(value)) {
            run(block.otherwise(), dot);
        } else {
            run(block.then(), block.kind() == Statement.Kind.WITH ? value : dot);
        }
    }

    private void range(Block block, Object over, Object dot) {
        if (!Functions.truth(over)) {
            run(block.otherwise(), dot);
            return;
        }
        switch (over) {
            case Map<?, ?> map -> new TreeMap<>(map).forEach((key, value) -> once(block, key, value));
            case Long count -> {
                for (long i = 0; i < count; i++) {
                    once(block, i, i);
                }
            }
            default -> throw new Fault(block.value().at(), "range needs a map or a number");
        }
    }

    private void once(Block block, Object key, Object value) {
        budget.step(block.at());
        int mark = variables.mark();
        if (block.variables().size() == 2) {
            variables.declare(block.variables().getFirst(), key);
        }
        if (!block.variables().isEmpty()) {
            variables.declare(block.variables().getLast(), value);
        }
        run(block.then(), value);
        variables.reset(mark);
    }

    private Object value(Expression expression, Object dot) {
        budget.step(expression.at());
        return switch (expression) {
            case Constant constant -> constant.value();
            case Dot here -> dot;
            case Variable variable -> variables.get(variable.at(), variable.name());
            case Path path -> {
                Object value = value(path.root(), dot);
                for (String name : path.names()) {
                    value = field(path.at(), value, name);
                }
                yield value;
            }
            case Call call -> call(call, dot);
        };
    }

    /** A field of a value, or an entry of a map (rule 9.6.1). */
    static Object field(int at, Object value, String name) {
        Object found = switch (value) {
            case Fields fields -> fields.byName().get(name);
            case Map<?, ?> map -> map.get(name);
            default -> throw new Fault(at, "the value before the dot has no fields", name);
        };
        if (found == null) {
            throw new Fault(at, value instanceof Map ? "there is no entry with this key" : "there is no such field",
                    name);
        }
        return found;
    }

    private Object call(Call call, Object dot) {
        Lookup lookup = lookups.get(call.function());
        if (lookup == null) {
            Functions.check(call);
        }
        List<Object> arguments = new ArrayList<>();
        for (Expression argument : call.arguments()) {
            Object value = value(argument, dot);
            arguments.add(value);
            budget.characters(argument.at(), Functions.weight(value));
            // The remaining arguments are not evaluated, as in Go.
            if (Functions.decides(call.function(), value)) {
                return value;
            }
        }
        if (lookup == null) {
            return Functions.call(call, arguments, budget);
        }
        if (arguments.size() != 1 || !(arguments.getFirst() instanceof String name)) {
            throw new Fault(call.at(), "this function takes one string", call.function());
        }
        byte[] found = lookup.find(name)
                .orElseThrow(() -> new Fault(call.at(), "this " + call.function() + " is not among those of the task"));
        budget.characters(call.at(), found.length);
        return Texts.decoded(call.at(), ByteBuffer.wrap(found), "this " + call.function() + " is not a text in UTF-8");
    }
}
