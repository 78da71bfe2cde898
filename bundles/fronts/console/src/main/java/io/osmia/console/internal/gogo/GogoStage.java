package io.osmia.console.internal.gogo;

import io.osmia.shell.PipeStage;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Supplier;
import org.apache.felix.service.command.Process;

/**
 * A process of a Gogo pipe, as the shell's commands see it.
 *
 * @param tables the last table of each process of the session; thread-safe
 * @param width the current width of the session's terminal
 */
record GogoStage(Process process, Interruption interruption, Map<Process, Table> tables, Supplier<OptionalInt> width)
        implements PipeStage {

    @Override
    public InputStream in() {
        return process.in();
    }

    @Override
    public OutputStream out() {
        return interruption.output(process.out());
    }

    @Override
    public OutputStream err() {
        return interruption.output(process.err());
    }

    @Override
    public boolean isFirst() {
        return position() <= 0;
    }

    @Override
    public boolean isLast() {
        return position() == process.job().processes().size() - 1;
    }

    @Override
    public OptionalInt columns() {
        boolean captured = isLast() && !process.isTty(1);
        return captured ? OptionalInt.empty() : width.get();
    }

    @Override
    public void pass(Table table) {
        tables.put(process, table);
    }

    @Override
    public Optional<Table> received() {
        return isFirst() ? Optional.empty()
                : Optional.ofNullable(tables.get(process.job().processes().get(position() - 1)));
    }

    private int position() {
        return process.job().processes().indexOf(process);
    }
}
