package io.osmia.shell.internal.filter;

import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.text.TextTable;
import io.osmia.shell.internal.text.Wildcards;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "where", description = "Keep the rows of a table whose columns match the conditions.", footer = {"",
    "As in: task ls | where 'last state'=RUNNING* node!=worker-1"})
final class Where extends PipeFilter {

    @Parameters(arity = "1..*", paramLabel = "COLUMN=TEXT", description = "COLUMN=TEXT or COLUMN!=TEXT; a * in the text stands for anything. Numbers and sizes also take <, <=, > and >=.")
    private List<String> conditions = List.of();

    private static final Pattern COMPARISON = Pattern.compile("([^=<>]+)([<>]=?)(.*)");

    Where(NodeConnection session) {
        super(session);
    }

    @Override
    boolean filter() {
        TextTable table = table();
        List<Predicate<List<String>>> all = new ArrayList<>();
        conditions.forEach(condition -> all.add(parse(table, condition)));
        List<List<String>> rows = table.rows().stream()
                .filter(row -> all.stream().allMatch(condition -> condition.test(row)))
                .toList();
        say(table.header(), rows);
        return !rows.isEmpty();
    }

    private Predicate<List<String>> parse(TextTable table, String condition) {
        Matcher comparison = COMPARISON.matcher(condition);
        if (comparison.matches()) {
            return compare(column(table.header(), comparison.group(1)), comparison.group(2), comparison.group(3));
        }
        int equals = condition.indexOf('=');
        if (equals < 1) {
            throw Failure.usage("'" + condition + "' is not COLUMN=TEXT or COLUMN>NUMBER, without blanks");
        }
        boolean not = condition.charAt(equals - 1) == '!';
        int column = column(table.header(), condition.substring(0, not ? equals - 1 : equals));
        Pattern wanted = Wildcards.pattern(condition.substring(equals + 1));
        ColumnValues.doubt(table, column, condition.substring(equals + 1))
                .ifPresent(why -> warn("'" + condition + "' keeps " + (not ? "all rows: " : "no row: ") + why));
        return row -> wanted.matcher(row.get(column)).matches() != not;
    }

    /** A cell without a number meets no comparison. */
    private static Predicate<List<String>> compare(int column, String sign, String text) {
        double limit = Sort.amount(text.strip());
        if (limit < 0) {
            throw Failure.usage("'" + text + "' is not a number or size, such as 3, 50% or 512MiB");
        }
        return row -> {
            double amount = Sort.amount(row.get(column));
            return amount >= 0 && (amount == limit ? sign.endsWith("=") : (amount < limit) == sign.startsWith("<"));
        };
    }
}
