package io.osmia.shell.internal.text;

/** An output stream that also receives the printed tables, so that a filter need not parse their text. */
public interface TableSink {

    /** Called before the text of the table is printed. */
    void take(TextTable table);
}
