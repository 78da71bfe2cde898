package io.osmia.shell;

import io.osmia.shell.internal.text.TextTable;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Optional;
import java.util.OptionalInt;

/** The streams of one command in a shell of the node, and its place in a pipe. Besides text, a pipe carries tables. */
public interface PipeStage {

    /** A table that a command has listed. It is opaque outside this bundle. */
    final class Table {
        final TextTable rows;

        Table(TextTable rows) {
            this.rows = rows;
        }
    }

    InputStream in();

    OutputStream out();

    OutputStream err();

    boolean isFirst();

    boolean isLast();

    /** The current width of the session's terminal; empty without a terminal. */
    OptionalInt columns();

    /** Keeps a table for the next command. Called before the table's text is written. */
    void pass(Table table);

    /** The last table that the previous command has passed. Called after its text has been read to the end. */
    Optional<Table> received();
}
