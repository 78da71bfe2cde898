package io.osmia.shell.internal.filter;

import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.text.TextTable;
import java.io.IOException;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

@Command(name = "count", description = "Print how many rows a table has.")
final class Count extends PipeFilter {

    @Option(names = "--lines", description = "Count the lines of the text instead.")
    private boolean lines;

    Count(NodeConnection session) {
        super(session);
    }

    @Override
    boolean filter() throws IOException {
        say(Long.toString(
                lines ? lines().lines().count() : Optional.of(table()).map(TextTable::rows).orElseThrow().size()));
        return true;
    }
}
