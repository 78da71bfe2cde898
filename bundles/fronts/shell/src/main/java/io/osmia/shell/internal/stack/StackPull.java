package io.osmia.shell.internal.stack;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.osmia.client.engine.EngineCall;
import io.osmia.client.engine.EngineReply;
import io.osmia.client.engine.NodeEngines;
import io.osmia.model.ImageReference;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.SessionCommand;
import io.osmia.stack.ServiceChoice;
import io.osmia.stack.Stack;
import io.osmia.wire.osmia.EngineRequest;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

@Command(name = "pull", description = "Pull the images of a Compose project on the nodes. The next 'stack up' deploys them.")
final class StackPull extends SessionCommand {

    @Parameters(paramLabel = "NAME", arity = "0..*", description = "Services, by their names in the files. Default: all.")
    private List<String> keys = new ArrayList<>();

    @Mixin
    private final ProjectOptions.WithShortFile project = new ProjectOptions.WithShortFile();

    @Option(names = "--include-deps", description = "Also pull the images of the services that they depend on.")
    private boolean dependencies;

    @Option(names = {"-q", "--quiet"}, description = "Print only failures.")
    private boolean quiet;

    StackPull(NodeConnection session) {
        super(session);
    }

    @Override
    protected void run() throws IOException {
        StackRun steps = new StackRun(session, project.stack(session));
        Stack stack = project.read(session, steps.name(), true, new ServiceChoice(keys, dependencies, true), _ -> {});
        List<String> failed = new ArrayList<>();
        for (String image : stack.pulledImages()) {
            List<EngineReply> replies = pull(image);
            for (EngineReply reply : replies) {
                if (!reply.isOk()) {
                    steps.warn("image " + image + " was not pulled on " + reply.nodeName() + ": " + reply.message());
                } else if (!quiet) {
                    steps.say("image " + image + " pulled on " + reply.nodeName());
                }
            }
            if (replies.stream().noneMatch(EngineReply::isOk)) {
                failed.add(image);
            }
        }
        if (!failed.isEmpty()) {
            throw Failure.refused(
                    "no node has pulled " + String.join(", ", failed) + "; check the name, and 'osmia registry ls'");
        }
    }

    private List<EngineReply> pull(String image) throws IOException {
        EngineRequest.Builder request =
                EngineCall.request("", "POST", "/images/create").addQuery(EngineCall.pair("fromImage", image));
        ImageReference.parse(image).flatMap(parsed -> ImageOptions.credentials(session, parsed))
                .ifPresent(auth -> request.addHeaders(EngineCall.pair("X-Registry-Auth", auth)));
        try {
            return NodeEngines.of(session.client()).stream(request, InputStream.nullInputStream(), (_, _) -> {});
        } catch (StatusRuntimeException e) {
            throw e.getStatus().getCode() != Status.Code.PERMISSION_DENIED ? e
                    : Failure.refused("only an operator may pull on the nodes; use 'osmia stack up --pull always'");
        }
    }
}
