package io.osmia.launcher;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.shell.offline.OfflineCommand;
import java.io.OutputStream;
import java.io.PrintStream;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReportTest {

    @TempDir
    Path dir;

    @Test
    void aHugeFileOfSettingsIsNamedAndTheOthersAreRead() throws Exception {
        Path conf = Files.createDirectory(dir.resolve("conf"));
        try (RandomAccessFile sparse = new RandomAccessFile(conf.resolve("huge.cfg").toFile(), "rw")) {
            sparse.setLength(3L << 30);
        }
        Files.writeString(conf.resolve("small.cfg"), "retries = 17\n");
        new Report(dir.resolve("home"), dir).write(dir.resolve("out"),
                new PrintStream(OutputStream.nullOutputStream()));
        assertThat(dir.resolve("out")).content().contains("huge.cfg: not read", "retries = 17");
    }

    @Test
    void onlyCommandsThatAskANodeFindQuickstart() throws Exception {
        Path quickstart = dir.resolve("osmia-quickstart");
        assertThat(stateDir("node report out")).isEqualTo(stateDir("node log-level info")).isEqualTo(quickstart);
        assertThat(stateDir("node report out --state-dir /other")).isEqualTo(Path.of("/other"));
        assertThat(stateDir("node leave")).isNotEqualTo(quickstart);
    }

    /** The socket is named, so that a node of this machine does not change the result. */
    private Path stateDir(String line) throws Exception {
        return OnDisk.stateDir(OfflineCommand.parse(List.of(line.split(" "))),
                Map.of("XDG_STATE_HOME", dir.toString(), "SWARM_SOCKET", dir + "/osmia-quickstart/osmia.sock"));
    }
}
