package io.osmia.shell.internal.volume;

import com.google.protobuf.ByteString;
import io.osmia.client.text.Amount;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.shell.internal.text.AtTerminal;
import io.osmia.text.VisibleText;
import io.osmia.wire.osmia.BackupFileBytes;
import io.osmia.wire.osmia.BackupFileList;
import io.osmia.wire.osmia.BackupFilesRequest;
import io.osmia.wire.osmia.SavedFile;
import java.io.IOException;
import java.time.Instant;
import java.util.Iterator;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A command that reads the files in a backup. */
abstract class BackupFileCommand extends SessionCommand {

    @Command(name = "files", description = "List the files in a backup of local volumes.")
    static final class ListFiles extends BackupFileCommand {

        @Parameters(index = "1", arity = "0..1", paramLabel = "PATH", description = "List only this file or folder.")
        private String path = "";

        ListFiles(NodeConnection session) {
            super(session);
        }

        /** The columns have fixed widths, since the list can be too long to collect. */
        @Override
        protected void run() {
            Iterator<BackupFileList> lists = session.backupFiles().listBackupFiles(request(path));
            while (lists.hasNext() && !session.out().checkError()) {
                for (SavedFile file : lists.next().getFilesList()) {
                    String size = file.getType().equals("file") ? Amount.size(file.getBytes()) : file.getType();
                    session.out()
                            .println("%s  %9s  %s".formatted(Instant.ofEpochSecond(file.getModified().getSeconds()),
                                    size, VisibleText.line(file.getPath())));
                }
            }
        }
    }

    @Command(name = "cat", description = "Print a file of a backup of local volumes, or a folder as tar.")
    static final class Cat extends BackupFileCommand {

        @Parameters(index = "1", paramLabel = "PATH", description = "The file or folder, as 'osmia volume files' lists it.")
        private String path = "";

        Cat(NodeConnection session) {
            super(session);
        }

        @Override
        protected void run() throws IOException {
            Iterator<BackupFileBytes> parts = session.backupFiles().readBackupFile(request(path));
            boolean atTerminal = AtTerminal.is(session.out());
            if (parts.next().getTar() && atTerminal) {
                throw Failure.usage(path
                        + " is a folder, which is printed as tar; redirect the output, or add '| tar -x -C FOLDER'");
            }
            while (parts.hasNext()) {
                ByteString data = parts.next().getData();
                if (atTerminal) {
                    session.out().print(VisibleText.lines(data.toStringUtf8()));
                } else {
                    data.writeTo(session.out());
                }
                if (session.out().checkError()) {
                    throw Failure.refused("cannot write all of " + path + " to standard output");
                }
            }
        }
    }

    @Parameters(index = "0", paramLabel = "SERVICE.SLOT", description = "A replica, such as db.1; its service may have been removed.")
    private String name = "";

    @Option(names = "--from", paramLabel = "BACKUP", description = "ID or ID prefix of the backup. Default: the newest backup of this cluster.")
    private String backup = "";

    private BackupFileCommand(NodeConnection session) {
        super(session);
    }

    final BackupFilesRequest request(String path) {
        return BackupFilesRequest.newBuilder().setSlot(SlotCommand.parse(name).group()).setBackupId(backup)
                .setPath(path).build();
    }
}
