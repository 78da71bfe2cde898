package io.osmia.shell.internal.payload;

import com.google.protobuf.ByteString;
import io.osmia.client.trial.ControlRequests;
import io.osmia.client.trial.PayloadKind;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.LabelFlags;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.Prompt;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.text.FileErrors;
import io.osmia.wire.swarmkit.Driver;
import io.osmia.wire.swarmkit.SecretSpec;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "create")
class PayloadCreate extends SessionCommand {

    /** Exceeds the limit of every manager (rule 1.7), and bounds the reading of an endless stream. */
    private static final int MORE_THAN_ENOUGH = 1_100_000;

    @Parameters(index = "0", paramLabel = "NAME", description = "Name, at most 64 letters, digits and any of -_.")
    private String name = "";

    @Parameters(index = "1", arity = "0..1", paramLabel = "FILE|-", description = "File with the content. Default, or with -: standard input.")
    private @Nullable String file;

    @Option(names = {"-f", "--file"}, paramLabel = "FILE", description = "The same as the argument FILE.")
    private @Nullable String alsoFile;

    @Option(names = {"-l", "--label"}, paramLabel = "KEY=VALUE", description = "Label. Repeatable.")
    private List<String> labels = new ArrayList<>();

    @Option(names = "--template-driver", paramLabel = "TYPE", description = "Template driver that expands the content for each task: golang.")
    private String templateDriver = "";

    private final PayloadKind kind;

    PayloadCreate(NodeConnection session, PayloadKind kind) {
        super(session);
        this.kind = kind;
    }

    @Override
    protected void run() {
        if (file != null && alsoFile != null) {
            throw Failure.usage("give the file either as the second argument or with --file, not both");
        }
        String from = file != null ? file : alsoFile;
        create(spec().setData(data(from == null ? "-" : from)));
    }

    final boolean hasFile() {
        return file != null || alsoFile != null;
    }

    final SecretSpec.Builder spec() {
        SecretSpec.Builder spec = SecretSpec.newBuilder();
        spec.getAnnotationsBuilder().setName(name).putAllLabels(LabelFlags.parse(labels));
        return templateDriver.isEmpty() ? spec : spec.setTemplating(Driver.newBuilder().setName(templateDriver));
    }

    final void create(SecretSpec.Builder spec) {
        session.out().println(ControlRequests.write(session.client(), kind.create(spec.build())));
    }

    private ByteString data(String from) {
        if (from.equals("-")) {
            Prompt.forInput(session, "content");
        }
        try (InputStream in = from.equals("-") ? session.surroundings().in() : Files.newInputStream(Path.of(from))) {
            return ByteString.copyFrom(in.readNBytes(MORE_THAN_ENOUGH));
        } catch (IOException e) {
            throw Failure.refused(FileErrors.text(from, e)
                    + (e instanceof NoSuchFileException ? "; give - to read the content from standard input" : ""));
        }
    }
}
