package io.osmia.stack.internal.project;

import io.osmia.client.engine.EngineReply;
import io.osmia.client.engine.ImageCopy;
import io.osmia.model.ImageReference;
import io.osmia.model.PushedTag;
import io.osmia.stack.internal.deploy.AutomaticPatches;
import io.osmia.stack.internal.deploy.Images;
import io.osmia.stack.internal.spec.ContainerSpecs;
import io.osmia.stack.internal.spec.Namespace;
import io.osmia.stack.internal.yaml.Value;
import io.osmia.stack.model.BuiltImage;
import io.osmia.stack.model.DeployOptions.Resolve;
import io.osmia.stack.model.LocalPlatforms;
import io.osmia.stack.model.RunningService;
import io.osmia.wire.engine.GoJson;
import io.osmia.wire.osmia.ImageSettings;
import io.osmia.wire.osmia.ResolveImageRequest;
import io.osmia.wire.osmia.ResolveImageResponse;
import io.osmia.wire.swarmkit.ContainerSpec;
import io.osmia.wire.swarmkit.Platform;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Chooses the version of one service's image as Compose does: a tag means what it has meant so far, until somebody pulls it. */
final class ImageChoice {

    private final Project project;
    private final Value service;
    private final Supplier<List<String>> machines;
    private final String written;
    private final ImageReference image;
    private final Resolve policy;
    private final ContainerSpec.@Nullable PullOptions credentials;
    private ResolveImageResponse refusal = ResolveImageResponse.getDefaultInstance();

    /** @param machines see {@link Project#machines} */
    ImageChoice(Project project, Value service, Supplier<List<String>> machines) {
        this.project = project;
        this.service = service;
        this.machines = machines;
        this.written =
                AutomaticPatches.image(service.get("image").parse(ContainerSpecs::image), project.former(service));
        this.image = ImageReference.parse(written).orElseThrow();
        this.policy = project.options().resolve() == Resolve.DEFAULT ? policy(service.get("pull_policy"))
                : project.options().resolve();
        this.credentials =
                Images.credentials(image, project.deployed(service).getTask().getContainer(), project.options())
                        .orElse(null);
    }

    private Resolve policy(Value key) {
        return switch (key.text("missing")) {
            case "always" -> Resolve.ALWAYS;
            case "never" -> Resolve.NEVER;
            case "missing", "if_not_present", "build", "" -> Resolve.CHANGED;
            case String period when period.matches("daily|weekly|refresh|every_.+") -> {
                project.findings().warn(key, "'pull_policy: " + period
                        + "' is treated as 'missing'; use 'osmia stack pull', or the label osmia.auto-update");
                yield Resolve.CHANGED;
            }
            default -> throw key.problem(
                    "'pull_policy' must be one of always, missing, never, build, not '" + key.text() + "'");
        };
    }

    Optional<ContainerSpec.PullOptions> credentials() {
        return Optional.ofNullable(credentials);
    }

    /** Asks nodes and registries. The choices of several services may do that at once. */
    ChosenImage choose() {
        if (image.isHostProcess()) {
            return new ChosenImage(written, List.of(), ImageSettings.getDefaultInstance(), null);
        }
        for (BuiltImage built : project.options().built().values()) {
            if (built.name().equals(written)) {
                return ChosenImage.built(built);
            }
        }
        if (!image.digest().isEmpty()) {
            return described(written);
        }
        Optional<RunningService> running = project.running(service).filter(one -> !one.imageId().isEmpty());
        if (running.isPresent()) {
            return ofNode(runningImage(running.get()));
        }
        Optional<ChosenImage> newest = policy == Resolve.ALWAYS ? newest() : Optional.empty();
        return newest.or(this::present).or(this::newest).orElseGet(() -> described(written));
    }

    /** Gives the warnings for the result of {@link #choose}. */
    void report(ChosenImage chosen) {
        if (refusal.getMissing()) {
            project.options().missing().accept(written);
        }
        if (!refusal.getProblem().isEmpty()) {
            project.findings().warn("image " + written + " could not be resolved: " + refusal.getProblem()
                    + (chosen.reference().equals(written) ? "; nodes may run different versions of it"
                            : "; its version stays as it is"));
        }
        if (chosen.settings() != null || chosen.reference().equals(imageOf(project.deployed(service)))) {
            return;
        }
        List<EngineReply> replies = project.nodes().engines().apply("/images/" + written + "/json");
        if (policy == Resolve.NEVER && service.get("pull_policy").text("").equals("never") && !replies.isEmpty()) {
            throw service.get("pull_policy").problem(
                    "no node has the image " + written + "; copy it with 'osmia image push', or give --pull missing");
        }
        if (project.running(service).isPresent()) {
            project.findings().warn(service.get("image"), "neither a node nor the registry has metadata for " + written
                    + "; if it has a VOLUME, list that path under 'volumes', or its files are lost when the task is replaced");
        }
    }

    private EngineReply runningImage(RunningService running) {
        return project.nodes().image(running.imageId()).stream()
                .filter(reply -> reply.node().getId().equals(running.nodeId())).findFirst()
                .orElseThrow(() -> service.problem(project.nodeName(running.nodeId()) + " does not show the image "
                        + running.imageId() + " that " + service.key() + " runs; run 'docker compose up -d' first"));
    }

    private Optional<ChosenImage> newest() {
        ResolveImageResponse answer = registry(written);
        if (!answer.getPushedImage().isEmpty()) {
            return Optional.of(described(answer.getPushedImage()));
        }
        if (answer.getDigest().isEmpty()) {
            refusal = answer;
            return Optional.empty();
        }
        String reference = written + "@" + answer.getDigest();
        return Optional.of(answer.hasSettings() ? ChosenImage.published(reference, answer) : described(reference));
    }

    /** The version that the stack or a node has. */
    private Optional<ChosenImage> present() {
        Optional<String> former = formerReference();
        if (former.isEmpty()) {
            return tagged(true).map(this::ofNode);
        }
        // Looks for a newer pull of the tag, but only for a project in a local folder whose service is pinned to a version.
        if (project.hasFolder() && !former.get().equals(written)) {
            boolean anyNode = project.nodesOf(service).isEmpty() || isCopy(former.get());
            Optional<EngineReply> pulled = tagged(anyNode).filter(tag -> supersedes(tag, former.get()));
            if (pulled.isPresent()) {
                return pulled.map(this::ofNode);
            }
        }
        return former.map(this::described);
    }

    /** The reference of the deployed service, or else of another one with the same tag, or else of the removed service. */
    private Optional<String> formerReference() {
        ServiceSpec deployed = project.deployed(service);
        if (written.equals(imageOf(deployed))) {
            return Optional.of(written);
        }
        List<ServiceSpec> candidates = new ArrayList<>(List.of(deployed));
        project.cluster().services().values().forEach(other -> candidates.add(other.getSpec()));
        candidates.add(project.former(service));
        return candidates.stream().filter(spec -> isPinned(imageOf(spec)) || hasCopy(spec)).findFirst()
                .map(ImageChoice::imageOf);
    }

    private boolean hasCopy(ServiceSpec spec) {
        String inFile = spec.getAnnotations().getLabelsOrDefault(Namespace.IMAGE_LABEL, "");
        return ImageReference.localName(written).equals(ImageReference.localName(inFile)) && isCopy(imageOf(spec))
                && (project.deployed(service).hasTask() || !project.nodes().image(imageOf(spec)).isEmpty());
    }

    private boolean isPinned(String reference) {
        return reference.startsWith(written + "@") && ImageReference.parse(reference).isPresent();
    }

    private boolean isCopy(String reference) {
        return BuiltImage.isContentTag(project.namespace().repository(service.key()), reference)
                || PushedTag.isVersionOf(written, reference);
    }

    private static String imageOf(ServiceSpec spec) {
        return spec.getTask().getContainer().getImage();
    }

    /** What the tag means on the node of the service, or else on the likeliest other one. */
    private Optional<EngineReply> tagged(boolean anyNode) {
        List<EngineReply> holders = project.nodes().image(written);
        List<String> preferred = new ArrayList<>(project.nodesOf(service));
        preferred.addAll(anyNode ? machines.get() : List.of());
        for (String node : preferred) {
            for (EngineReply holder : holders) {
                if (holder.node().getId().equals(node)) {
                    return Optional.of(holder);
                }
            }
        }
        return anyNode ? ImageCopy.newest(holders) : Optional.empty();
    }

    /** Whether a node's tag is newer than the deployed image. Nodes pull by digest, so a stale tag could downgrade a database. */
    private boolean supersedes(EngineReply tag, String former) {
        List<EngineReply> deployed = project.nodes().image(former);
        if (references(tag).contains(former)
                || deployed.stream().anyMatch(copy -> ImageCopy.isSame(copy.json(), tag.json()))) {
            return false;
        }
        boolean newer = !deployed.isEmpty() && created(tag).isAfter(created(deployed.getFirst()));
        return newer || references(tag).contains(written + "@" + registry(written).getDigest());
    }

    private static Instant created(EngineReply image) {
        try {
            return OffsetDateTime.parse(GoJson.text(image.json(), "Created")).toInstant();
        } catch (DateTimeParseException absent) {
            return Instant.MIN;
        }
    }

    /** The written name with each digest that the engine knows for the image. */
    private List<String> references(EngineReply local) {
        return GoJson.texts(local.json(), "RepoDigests").stream().flatMap(name -> ImageReference.parse(name).stream())
                .filter(name -> name.hasRegistry() && name.repository().equals(image.repository()))
                .map(name -> written + "@" + name.digest()).toList();
    }

    /** A reference under which all nodes get this very image. */
    private ChosenImage ofNode(EngineReply local) {
        for (String reference : references(local)) {
            if (!registry(reference).getDigest().isEmpty() || isEverywhere(reference)) {
                return described(reference);
            }
        }
        for (String tag : GoJson.texts(local.json(), "RepoTags")) {
            if (PushedTag.isVersionOf(written, tag)) {
                return described(PushedTag.respelled(written, tag));
            }
        }
        if (!project.hasFolder()) {
            return newest().orElseGet(() -> described(written));
        }
        boolean hasTag = project.nodes().image(written).stream().anyMatch(
                tag -> tag.node().equals(local.node()) && ImageCopy.isSame(tag.json(), local.json()));
        if (hasTag && isEverywhere(written) && hasNoRegistry()) {
            return described(written);
        }
        String copy = BuiltImage.contentTag(project.namespace().repository(service.key()), local.json());
        return new ChosenImage(copy, platforms(List.of(local)), ChosenImage.settingsOn(local), local);
    }

    /** Whether no registry can be asked: the image has none, or the cluster does not look up digests. */
    private boolean hasNoRegistry() {
        return !image.hasRegistry()
                || (policy != Resolve.NEVER && registry(written).equals(ResolveImageResponse.getDefaultInstance()));
    }

    private boolean isEverywhere(String reference) {
        return project.nodes().image(reference).size() == project.nodes().nodes().size();
    }

    /** Adds platforms and settings to the reference. The registry is not asked for an unchanged image that a node has. */
    private ChosenImage described(String reference) {
        List<EngineReply> copies = project.nodes().image(reference);
        ServiceSpec deployed = project.deployed(service);
        boolean unchanged = reference.equals(imageOf(deployed));
        boolean asks = reference.contains("@") && (!unchanged || copies.isEmpty());
        ChosenImage published = ChosenImage.published(reference,
                asks ? registry(reference) : ResolveImageResponse.getDefaultInstance());
        List<Platform> platforms = published.platforms();
        if (unchanged) {
            platforms = deployed.getTask().getPlacement().getPlatformsList();
        } else if (reference.startsWith("localhost/") || PushedTag.isVersionOf(written, reference)) {
            platforms = platforms(copies);
        }
        return new ChosenImage(reference, platforms,
                copies.isEmpty() ? published.settings() : ChosenImage.settingsOn(copies.getFirst()), null);
    }

    private static List<Platform> platforms(List<EngineReply> copies) {
        return copies.stream().map(copy -> LocalPlatforms.of(copy.json())).distinct().toList();
    }

    private ResolveImageResponse registry(String reference) {
        if (policy == Resolve.NEVER || (!image.hasRegistry() && policy != Resolve.ALWAYS)) {
            return ResolveImageResponse.getDefaultInstance();
        }
        return project.nodes().registry().apply(ResolveImageRequest.newBuilder().setImage(reference)
                .setRegistryAuth(credentials().map(ContainerSpec.PullOptions::getRegistryAuth).orElse(""))
                .setWithSettings(true).build());
    }
}
