package io.osmia.shell;

import io.osmia.shell.internal.text.AtTerminal;
import io.osmia.shell.internal.text.TableSink;
import io.osmia.shell.internal.text.TextTable;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;

/** Standard output of a command in a pipe. */
final class PipeOutput extends PrintStream implements TableSink, AtTerminal {

    private final PipeStage stage;

    PipeOutput(PipeStage stage) {
        super(stage.out(), true, StandardCharsets.UTF_8);
        this.stage = stage;
    }

    @Override
    public boolean isAtTerminal() {
        return stage.isLast() && stage.columns().isPresent();
    }

    @Override
    public int columns() {
        return stage.columns().orElse(USUAL_WIDTH);
    }

    @Override
    public void take(TextTable table) {
        stage.pass(new PipeStage.Table(table));
    }
}
