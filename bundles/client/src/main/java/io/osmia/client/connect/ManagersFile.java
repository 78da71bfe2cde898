package io.osmia.client.connect;

import io.osmia.text.EncodingException;
import io.osmia.text.FileErrors;
import io.osmia.text.HostPort;
import io.osmia.text.TextFile;
import io.osmia.text.VisibleText;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** The file {@code managers} of a certificate folder: one HOST:PORT on each line, and comments after {@code #}. */
final class ManagersFile {

    private static final String REMEDY = "; the file needs the HOST:PORT of each manager on a line of its own";

    private ManagersFile() {}

    static List<HostPort> read(Path folder) {
        Path file = folder.resolve("managers");
        try {
            List<HostPort> managers = TextFile.lines(file).stream()
                    .filter(line -> !content(line).isEmpty())
                    .map(line -> address(file, line))
                    .toList();
            if (managers.isEmpty()) {
                throw new NotReachableException(file + " names no manager" + REMEDY);
            }
            return managers;
        } catch (EncodingException e) {
            throw new NotReachableException(FileErrors.text(file, e));
        } catch (IOException e) {
            throw new NotReachableException(FileErrors.text(file, e) + REMEDY);
        }
    }

    private static String content(TextFile.Line line) {
        return line.text().replaceFirst("#.*", "").strip();
    }

    private static HostPort address(Path file, TextFile.Line line) {
        try {
            HostPort address = HostPort.parse(content(line));
            if (address.host().matches("[\\w.:%-]+") && address.port() != 0) {
                return address;
            }
        } catch (IllegalArgumentException e) {
            // reported below
        }
        throw new NotReachableException(
                file + ":" + line.number() + ": '" + VisibleText.line(content(line)) + "' is not an address" + REMEDY);
    }
}
