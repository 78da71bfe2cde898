package io.osmia.shell.internal.filter;

import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.text.TextTable;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "sort", description = "Sort a table by a column.")
final class Sort extends PipeFilter {

    private static final Pattern AMOUNT = Pattern.compile("(\\d++(?:\\.\\d++)?+) ?(?:([KMGT])iB|B)?(?=[ %/]|$)");

    @Parameters(paramLabel = "COLUMN", description = "Name of the column.")
    private String column = "";

    @Option(names = {"-r", "--reverse"}, description = "Sort in descending order.")
    private boolean reverse;

    Sort(NodeConnection session) {
        super(session);
    }

    @Override
    boolean filter() {
        TextTable table = table();
        int by = column(table.header(), column);
        Comparator<List<String>> order = Comparator.comparing(row -> row.get(by),
                Comparator.comparingDouble(Sort::amount).thenComparing(Comparator.naturalOrder()));
        say(table.header(), table.rows().stream().sorted(reverse ? order.reversed() : order).toList());
        return true;
    }

    /** The number or size with which a cell begins; other cells come before all numbers. */
    static double amount(String cell) {
        Matcher amount = AMOUNT.matcher(cell);
        return !amount.lookingAt() ? -1
                : Double.parseDouble(amount.group(1))
                        * (amount.group(2) == null ? 1 : Math.pow(1024, " KMGT".indexOf(amount.group(2))));
    }
}
