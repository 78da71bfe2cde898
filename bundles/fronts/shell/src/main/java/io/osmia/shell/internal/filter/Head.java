package io.osmia.shell.internal.filter;

import io.osmia.shell.internal.command.NodeConnection;
import java.io.BufferedReader;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(name = "head", description = "Print the first lines.")
final class Head extends PipeFilter {

    private static final int USUAL = 10;

    @Parameters(arity = "0..1", paramLabel = "N", description = "Number of lines. Default: 10.")
    private int count = USUAL;

    Head(NodeConnection session) {
        super(session);
    }

    @Override
    boolean filter() throws IOException {
        try (BufferedReader lines = lines()) {
            // Reads no further: the previous command may never end, and stops when it notices the closed pipe.
            for (int i = 0; i < count; i++) {
                String line = lines.readLine();
                if (line == null) {
                    break;
                }
                say(line);
            }
        }
        return true;
    }
}
