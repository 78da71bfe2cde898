package io.osmia.shell.internal.command;

import com.google.protobuf.Message;
import java.util.List;
import picocli.CommandLine.Mixin;

/** Base of the commands that show one object, as JSON or as a summary. */
public abstract class InspectCommand<T extends Message> extends SessionCommand {

    @Mixin
    private final OutputOptions.WithShortFlag output = new OutputOptions.WithShortFlag();

    protected InspectCommand(NodeConnection session) {
        super(session);
    }

    protected abstract T find();

    protected abstract void print(T object);

    /** The reads of {@link #print} that can start at once; see {@link NodeConnection#readAhead}. */
    protected List<Runnable> readsOfPrint() {
        return List.of();
    }

    @Override
    protected final void run() {
        if (!output.isJson()) {
            session.readAhead(readsOfPrint());
        }
        T found = find();
        if (!output.printedJson(session.out(), found)) {
            print(found);
        }
    }
}
