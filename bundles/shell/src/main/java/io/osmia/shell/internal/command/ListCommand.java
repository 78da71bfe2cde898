package io.osmia.shell.internal.command;

import com.google.protobuf.Message;
import java.util.List;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The shape of every list: ids alone, JSON, or a table. */
public abstract class ListCommand<T extends Message> extends SessionCommand {

    @Option(names = {"-q", "--quiet"}, description = "Only ids.")
    private boolean quiet;

    @Mixin
    private final FilterOptions filter = new FilterOptions();

    @Mixin
    private final OutputOptions output = new OutputOptions();

    protected ListCommand(NodeConnection session) {
        super(session);
    }

    /** What is to be listed, in the order of the list. */
    protected abstract List<T> ask();

    protected abstract String id(T object);

    protected abstract void print(List<T> objects);

    /** Those of further objects that the filters let through. */
    protected final List<T> filtered(List<T> more) {
        return filter.of(more, session);
    }

    @Override
    protected final void run() {
        List<T> objects = filtered(ask());
        if (quiet) {
            objects.forEach(object -> session.out().println(id(object)));
        } else if (!output.printedJson(session.out(), objects)) {
            print(objects);
        }
    }
}
