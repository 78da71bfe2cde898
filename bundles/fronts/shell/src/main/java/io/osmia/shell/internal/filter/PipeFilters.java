package io.osmia.shell.internal.filter;

import io.osmia.shell.internal.command.Entry;
import java.util.List;

/** The commands that read a pipe. None of them opens a file. */
public final class PipeFilters {

    public static final List<Entry> ALL = List.of(
            Entry.command("where", Where::new).callingNothing(),
            Entry.command("get", Get::new).callingNothing(),
            Entry.command("sort", Sort::new).callingNothing(),
            Entry.command("count", Count::new).callingNothing(),
            Entry.command("grep", Grep::new).callingNothing(),
            Entry.command("head", Head::new).callingNothing(),
            Entry.command("tail", Tail::new).callingNothing());

    private PipeFilters() {}
}
