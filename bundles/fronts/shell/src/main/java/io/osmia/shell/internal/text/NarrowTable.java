package io.osmia.shell.internal.text;

import io.osmia.text.Terminal;
import io.osmia.text.VisibleText;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Fits a table into a terminal. Ids are shortened if they stay unique. While the table is too wide, these steps follow, as the
 * manual states: reasons move below their rows, the columns of {@link #GIVE_WAY} are dropped, the widest cells are cut.
 */
final class NarrowTable {

    /** The columns that may be dropped, in the order of dropping. */
    private static final List<String> GIVE_WAY = List.of("Membership", "Desired State", "File", "Kind", "Origin");

    private static final Set<String> REASONS = Set.of("Error", "Message", "Why Not");
    private static final Set<String> IDS = Set.of("ID", "Task ID");
    private static final Pattern LONG_ID = Pattern.compile("([0-9a-z]{12})[0-9a-z]{13}( \\*|\\.\\d{3})?");
    private static final Pattern DIGEST = Pattern.compile("@sha256:[0-9a-f]{64}$");
    private static final int LEAST = 8;
    private static final String INDENT = "    ";
    private static final String CUT = "\u2026";

    private final int columns;
    private final List<String> header;
    private final List<List<String>> rows;
    private List<String> reasons = List.of();

    private NarrowTable(TextTable table, int columns) {
        this.columns = columns;
        this.header = new ArrayList<>(table.header());
        this.rows = new ArrayList<>(table.rows().stream().<List<String>>map(ArrayList::new).toList());
    }

    /** The table with short ids. */
    static TextTable shortened(TextTable table) {
        NarrowTable narrow = new NarrowTable(table, 0);
        narrow.shorten();
        return narrow.table();
    }

    static void print(TextTable table, int columns, PrintStream out) {
        NarrowTable narrow = new NarrowTable(table, columns);
        narrow.shorten();
        narrow.moveReasons();
        GIVE_WAY.forEach(narrow::leaveOut);
        if (table.header().contains("Slot")) {
            narrow.leaveOut("Image"); // tasks have the image of their service
        }
        if (table.header().contains("Replicas")) {
            narrow.leaveOut("ID"); // the names of services are unique
        }
        if (table.header().containsAll(List.of("ID", "Name", "Manager Status"))) {
            narrow.leaveOutNodeIds();
        }
        if (table.header().containsAll(List.of("Time", "Volumes"))) {
            narrow.leaveOut("Volumes"); // a backup is chosen by its slot and its time
        }
        narrow.cut();
        narrow.print(out);
    }

    private TextTable table() {
        TextTable table = new TextTable(header.toArray(String[]::new));
        rows.forEach(row -> table.row(row.toArray(String[]::new)));
        return table;
    }

    private int excess() {
        return TextTable.width(TextTable.widths(header, rows)) - columns;
    }

    private void shorten() {
        for (int i = 0; i < header.size(); i++) {
            if (IDS.contains(header.get(i))) {
                shortenIds(i);
            } else if (header.get(i).equals("Image")) {
                int column = i;
                rows.forEach(row -> row.set(column, DIGEST.matcher(row.get(column)).replaceFirst("")));
            }
        }
    }

    private void shortenIds(int column) {
        List<String> cells = rows.stream().map(row -> row.get(column)).toList();
        List<String> brief = cells.stream().map(NarrowTable::brief).toList();
        if (new HashSet<>(brief).size() == new HashSet<>(cells).size()) {
            IntStream.range(0, rows.size()).forEach(i -> rows.get(i).set(column, brief.get(i)));
        }
    }

    private static String brief(String cell) {
        Matcher id = LONG_ID.matcher(cell);
        return id.matches() ? id.group(1) + (id.group(2) == null ? "" : id.group(2)) : cell;
    }

    private void moveReasons() {
        int last = header.size() - 1;
        if (excess() > 0 && REASONS.contains(header.get(last))) {
            reasons = rows.stream().map(row -> row.get(last)).toList();
            remove(last);
        }
    }

    private void leaveOut(String title) {
        int column = header.indexOf(title);
        if (column >= 0 && excess() > 0) {
            remove(column);
        }
    }

    /** Only if the names can stand for the ids, and no cell has to be cut then. The name takes over the star of the own node. */
    private void leaveOutNodeIds() {
        boolean named =
                rows.stream().map(row -> row.get(1)).filter(name -> !name.isEmpty()).distinct().count() == rows.size();
        if (named && excess() > 0 && excess() <= TextTable.widths(header, rows)[0]) {
            rows.forEach(row -> row.set(1, row.get(1) + (row.getFirst().endsWith(" *") ? " *" : "")));
            remove(0);
        }
    }

    private void remove(int column) {
        header.remove(column);
        rows.forEach(row -> row.remove(column));
    }

    private void cut() {
        int[] widths = TextTable.widths(header, rows);
        while (TextTable.width(widths) > columns) {
            Optional<Integer> widest = IntStream.range(0, widths.length)
                    .filter(i -> widths[i] > Math.max(LEAST, header.get(i).length()))
                    .boxed()
                    // A cut id cannot be pasted, so ids come last.
                    .max(Comparator.comparing((Integer i) -> !IDS.contains(header.get(i)))
                            .thenComparing(i -> widths[i]));
            if (widest.isEmpty()) {
                break; // no column can get narrower; the terminal has to wrap the lines
            }
            widths[widest.get()]--;
        }
        for (List<String> row : rows) {
            IntStream.range(0, widths.length).forEach(i -> row.set(i, cut(row.get(i), widths[i], header.get(i))));
        }
    }

    /** An image keeps its end, which has the version. */
    private static String cut(String cell, int width, String title) {
        if (cell.length() <= width) {
            return cell;
        }
        return title.equals("Image") ? CUT + cell.substring(cell.length() - width + 1)
                : cell.substring(0, width - 1) + CUT;
    }

    private void print(PrintStream out) {
        Iterator<String> lines = table().lines().iterator();
        for (int i = 0; lines.hasNext(); i++) {
            out.println(lines.next());
            int row = i - TextTable.HEADING;
            if (row >= 0 && row < reasons.size() && !reasons.get(row).isEmpty()) {
                Terminal.fold(VisibleText.line(reasons.get(row)), columns - INDENT.length())
                        .lines()
                        .forEach(line -> out.println(INDENT + line));
            }
        }
    }
}
