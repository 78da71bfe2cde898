package io.osmia.shell.internal.command;

import com.google.protobuf.Message;
import java.util.List;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Base of the commands that list objects, as ids, as JSON or as a table. */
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

    /** Fetches the objects, in the order in which they are shown. */
    protected abstract List<T> ask();

    /** The word for {@code --quiet}. A message without the field {@code id} needs its own. */
    protected String id(T object) {
        return (String) object.getField(object.getDescriptorForType().findFieldByName("id"));
    }

    protected abstract void print(List<T> objects);

    /** The reads of {@link #print} that can start at once; see {@link NodeConnection#readAhead}. */
    protected List<Runnable> readsOfPrint() {
        return List.of();
    }

    /** Applies {@code --filter} to the objects. */
    protected final List<T> filtered(List<T> more) {
        return filter.of(more, session);
    }

    @Override
    protected final void run() {
        if (!quiet && !output.isJson()) {
            session.readAhead(readsOfPrint());
        }
        List<T> objects = filtered(ask());
        if (quiet) {
            objects.forEach(object -> session.out().println(id(object)));
        } else if (!output.printedJson(session.out(), objects)) {
            print(objects);
        }
    }
}
