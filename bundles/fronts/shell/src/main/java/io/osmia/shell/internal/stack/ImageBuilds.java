package io.osmia.shell.internal.stack;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.osmia.api.program.Program;
import io.osmia.client.engine.ImageCopy;
import io.osmia.client.engine.NodeEngines;
import io.osmia.shell.internal.cluster.ImageProgress;
import io.osmia.shell.internal.command.Failure;
import io.osmia.shell.internal.command.NodeConnection;
import io.osmia.shell.internal.command.Warning;
import io.osmia.stack.model.BuiltImage;
import io.osmia.stack.model.ImageBuild;
import io.osmia.text.VisibleText;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;

/**
 * Builds images with the user's {@code docker} or {@code podman}, and copies them to the nodes. The tag of an image comes from its
 * content, so an unchanged build changes no spec, and a later one leaves the image of an earlier revision in place.
 */
record ImageBuilds(NodeConnection session, PrintStream progress) {

    private static final Duration LOOKUP_TIMEOUT = Duration.ofSeconds(5);

    Map<ImageBuild, BuiltImage> build(List<ImageBuild> builds) {
        Map<ImageBuild, BuiltImage> images = new LinkedHashMap<>();
        List<String> command = List.of();
        for (ImageBuild build : builds) {
            try {
                if (command.isEmpty()) {
                    command = buildCommand();
                }
                images.put(build, build(command, build));
            } catch (IOException e) {
                throw failure(build,
                        "the build has failed: " + e.getMessage() + "; correct that, or deploy with --no-build");
            }
        }
        return images;
    }

    /** The build command, with --load where it exists: buildx may otherwise keep the image only in its cache. */
    private List<String> buildCommand() throws IOException {
        return run("build", "--help").contains("--load") ? List.of("build", "--load") : List.of("build");
    }

    private BuiltImage build(List<String> command, ImageBuild build) throws IOException {
        // The tag is random, so that two deployments on one machine do not get each other's image.
        String temporary = build.repository() + ":" + UUID.randomUUID();
        List<String> words = new ArrayList<>(command);
        words.addAll(List.of("--tag", temporary));
        words.addAll(build.arguments());
        Process process = command(words.toArray(String[]::new)).input(build.input()).mergeErrors().start();
        String last = "";
        try (BufferedReader lines = process.inputReader(StandardCharsets.UTF_8)) {
            for (String line = lines.readLine(); line != null; line = lines.readLine()) {
                progress.println(VisibleText.line(line));
                progress.flush();
                last = line.isBlank() ? last : line;
            }
        }
        if (process.onExit().join().exitValue() != 0) {
            throw new IOException(last);
        }
        BuiltImage image = BuiltImage.of(build, inspect(temporary));
        run("tag", temporary, image.name());
        run("rmi", temporary);
        return image;
    }

    void copyToNodes(ImageBuild build, BuiltImage built) {
        String image = built.name();
        List<ImageCopy.Outcome> outcomes;
        NodeEngines engines = NodeEngines.of(session.client());
        try (var _ = new ImageProgress(session, engines.nodes())) {
            outcomes = ImageCopy.copy(engines, image, built.inspection(), () -> save(image));
        } catch (IOException e) {
            throw failure(build, "image " + image + " cannot be read: " + e.getMessage());
        } catch (StatusRuntimeException e) {
            throw e.getStatus().getCode() != Status.Code.PERMISSION_DENIED ? e
                    : failure(build,
                            "only an operator may copy images to the nodes; push the image to a registry, name it as 'image', and give --no-build");
        }
        for (ImageCopy.Outcome outcome : outcomes) {
            if (outcome.result() == ImageCopy.Result.FAILED) {
                throw failure(build, lack(image, outcome) + "; correct that, and deploy again");
            }
            report(image, outcome);
        }
        if (outcomes.stream().allMatch(outcome -> outcome.result() == ImageCopy.Result.SKIPPED)) {
            throw failure(build,
                    "no node can take the image; see 'osmia executor ls', or give the service the 'platform' of the nodes");
        }
    }

    /** Empty if the user's engine lacks the image, or does not answer. */
    Optional<JsonElement> find(String image) {
        try {
            return Optional.of(firstOf(
                    new UserEngine(session.surroundings().environment()).run(LOOKUP_TIMEOUT, "image", "inspect",
                            image)));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** As {@code osmia image push}. A node that does not get the image may still be able to pull it. */
    void push(String image, JsonElement inspection) {
        NodeEngines engines = NodeEngines.of(session.client());
        try (var _ = new ImageProgress(session, engines.nodes())) {
            for (ImageCopy.Outcome outcome : ImageCopy.push(engines, image, inspection, () -> save(image))) {
                report(image, outcome);
            }
        } catch (IOException e) {
            throw Failure.refused("image " + image + " cannot be read: " + e.getMessage() + "; nothing was changed");
        }
    }

    private void report(String image, ImageCopy.Outcome outcome) {
        switch (outcome.result()) {
            case COPIED -> session.out().println(VisibleText.line("image " + image + " copied to " + outcome.node()));
            case SKIPPED, FAILED -> Warning.print(session, lack(image, outcome));
            case PRESENT -> {}
        }
    }

    private static String lack(String image, ImageCopy.Outcome outcome) {
        return "image " + image + " is not on " + outcome.node() + ": " + outcome.reason();
    }

    private InputStream save(String image) throws IOException {
        progress.println("copying " + image + " to the nodes");
        progress.flush();
        return command("save", image).errorsTo(Redirect.DISCARD).start().getInputStream();
    }

    private JsonElement inspect(String image) throws IOException {
        return firstOf(run("image", "inspect", image));
    }

    private static JsonElement firstOf(String inspections) {
        return JsonParser.parseString(inspections).getAsJsonArray().get(0);
    }

    private String run(String... words) throws IOException {
        return new UserEngine(session.surroundings().environment()).run(words);
    }

    private Program command(String... words) throws IOException {
        return new UserEngine(session.surroundings().environment()).command(words);
    }

    private static Failure failure(ImageBuild build, String text) {
        return Failure.refused(build.origin() + ": " + text + "; nothing was changed");
    }
}
