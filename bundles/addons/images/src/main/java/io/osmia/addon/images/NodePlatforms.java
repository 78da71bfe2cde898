package io.osmia.addon.images;

import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Platform;
import io.osmia.wire.swarmkit.Service;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The platforms of the cluster's nodes. The methods take an image as its digests by platform, which are empty if unknown.
 *
 * @param names sorted, such as {@code linux/amd64}
 */
record NodePlatforms(List<String> names) {

    static NodePlatforms of(List<Node> nodes) {
        return new NodePlatforms(nodes.stream().map(node -> node.getDescription().getPlatform())
                .filter(platform -> !platform.getOs().isEmpty()).map(NodePlatforms::name).distinct().sorted().toList());
    }

    private static String name(Platform platform) {
        return platform.getOs() + "/" + switch (platform.getArchitecture()) {
            case "x86_64" -> "amd64";
            case "aarch64" -> "arm64";
            case "i386", "i686" -> "386";
            default -> platform.getArchitecture().replaceFirst("^armv.*", "arm");
        };
    }

    /** Equal for two images of which each node would pull the same; empty if no node can. */
    String content(Map<String, String> image) {
        return names.stream().flatMap(name -> Stream.ofNullable(image.get(name))).collect(Collectors.joining(","));
    }

    /** The platforms that a service would lose with the next image. */
    List<String> lost(Map<String, String> running, Map<String, String> next) {
        if (next.isEmpty()) {
            return List.of();
        }
        return content(next).isEmpty() ? names
                : names.stream().filter(name -> running.containsKey(name) && !next.containsKey(name)).toList();
    }

    /** Whether the service's placement allows the platform of no node. It cannot get healthy then, except by another image. */
    boolean excludedBy(Service service) {
        List<Platform> allowed = service.getSpec().getTask().getPlacement().getPlatformsList();
        return !allowed.isEmpty() && allowed.stream().noneMatch(platform -> platform.getOs().isEmpty()
                || platform.getArchitecture().isEmpty() || names.contains(name(platform)));
    }
}
