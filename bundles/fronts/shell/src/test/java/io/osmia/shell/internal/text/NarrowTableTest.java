package io.osmia.shell.internal.text;

import static org.assertj.core.api.Assertions.assertThat;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.AlphaChars;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.StringLength;
import org.junit.jupiter.api.Test;

/** Tables at a terminal. */
class NarrowTableTest {

    private static final String ID = "abcdefghijkl0123456789xyz";
    private static final String OTHER = "mnopqrstuvwx0123456789xyz";

    private static String shown(TextTable table, int columns) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        PrintStream screen = new AtTerminal.Screen(out, true, () -> columns);
        table.print(screen);
        return out.toString(StandardCharsets.UTF_8);
    }

    private static TextTable tasks(String error) {
        return new TextTable("ID", "Service", "Desired State", "Last State", "Node", "Error")
                .row(ID, "web.1", "RUNNING", "RUNNING 30 seconds ago", "one", "")
                .row(OTHER, "web.2", "RUNNING", "PENDING 30 seconds ago", "", error);
    }

    @Test
    void idsAreShortAsLongAsTheyDiffer() {
        assertThat(shown(new TextTable("ID", "Name").row(ID + " *", "a").row(OTHER, ID), 80)).isEqualTo(
                """
                ID              Name
                --              ----
                abcdefghijkl *  a
                mnopqrstuvwx    abcdefghijkl0123456789xyz
                """);
        assertThat(shown(new TextTable("ID").row(ID).row("abcdefghijkl1123456789xyz"), 80)).contains(ID);
        assertThat(shown(new TextTable("ID").row(ID), AtTerminal.ANY_WIDTH)).contains(ID);
    }

    @Test
    void aReasonThatHasNoRoomStandsBelowItsRowInFull() {
        assertThat(shown(tasks("no suitable node (scheduling constraints not satisfied on 3 nodes)"), 76)).isEqualTo(
                """
                ID            Service  Desired State  Last State              Node
                --            -------  -------------  ----------              ----
                abcdefghijkl  web.1    RUNNING        RUNNING 30 seconds ago  one
                mnopqrstuvwx  web.2    RUNNING        PENDING 30 seconds ago
                    no suitable node (scheduling constraints not satisfied on 3 nodes)
                """);
        assertThat(shown(tasks("no suitable node (scheduling constraints not satisfied on 3 nodes)"), 66))
                .endsWith("\n    no suitable node (scheduling constraints not satisfied on 3\n    nodes)\n");
    }

    @Test
    void columnsThatCanBeMissedAreLeftOutBeforeAnythingIsCut() {
        assertThat(shown(tasks(""), 60)).startsWith("ID            Service  Last State              Node\n");
        assertThat(shown(tasks(""), 50)).contains("RUNNING 30 seconds a\u2026  one\n");
    }

    @Test
    void theImageOfATaskGivesWayAndThatOfAServiceIsCut() {
        String image = "registry.example.com/shop/frontend:1.27.3";
        assertThat(shown(new TextTable("Service", "Slot", "Image").row("web", "1", image), 50))
                .endsWith("\nweb      1\n");
        assertThat(shown(new TextTable("Name", "Image").row("web", image), 40))
                .endsWith("\nweb   \u2026.example.com/shop/frontend:1.27.3\n");
    }

    @Test
    void aLongTitleDoesNotKeepOtherColumnsWide() {
        TextTable nodes = new TextTable("ID", "Name", "Status", "Availability", "Manager Status", "Version")
                .row(ID + " *", "a-machine-with-a-long-name", "READY", "ACTIVE", "Leader", "0.1.0-SNAPSHOT (level 4)");
        assertThat(shown(nodes, 80).lines()).allMatch(line -> line.length() <= 80)
                .anyMatch(line -> line.startsWith("abcdefghijkl *"));
    }

    @Test
    void nodesWithUniqueNamesLoseTheirIdsBeforeTheirLevels() {
        String[] row = {ID + " *", "manager-one", "READY", "ACTIVE", "Leader", "0.1.0-SNAPSHOT (level 4)"};
        TextTable nodes = new TextTable("ID", "Name", "Status", "Availability", "Manager Status", "Version").row(row);
        assertThat(shown(nodes, 80)).contains("\nmanager-one *  READY", "(level 4)");
        assertThat(shown(nodes.row(row), 80)).startsWith("ID");
    }

    @Test
    void digestsOfImagesAreLeftOut() {
        assertThat(shown(new TextTable("Image").row("nginx:1@sha256:" + "a".repeat(64)), 80)).endsWith("\nnginx:1\n");
    }

    @Property(tries = 300)
    void noLineIsLongerThanTheTerminal(
            @ForAll @StringLength(max = 90) @AlphaChars String name,
            @ForAll @StringLength(max = 90) @AlphaChars String image,
            @ForAll @IntRange(min = 60, max = 120) int columns) {
        TextTable table = new TextTable("ID", "Name", "Image", "Replicas", "Ports")
                .row(ID, name, image, "1/1", "*:80->80/tcp")
                .row("x", image, name, "1/1", "");
        assertThat(shown(table, columns).lines()).allMatch(line -> line.length() <= columns);
    }
}
