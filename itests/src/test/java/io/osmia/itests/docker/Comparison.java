package io.osmia.itests.docker;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import io.osmia.engines.PrivateDocker;
import io.osmia.itests.network.HostCluster;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Sends the requests of a file to dockerd and to Osmia, and compares the answers; the file explains its own form. */
final class Comparison {

    private static final Pattern ID = Pattern.compile("\\b([0-9a-z]{25}|[0-9a-f]{64})\\b");
    private static final Pattern ID_OF = Pattern.compile("\\$ID\\((.*?)\\)");
    private static final Pattern TIME = Pattern.compile("\\d{4}-\\d\\d-\\d\\dT[\\d:.]+(Z|[+-][\\d:]+)");
    /** Values that depend on the history of a cluster, its keys or its folders; only their presence is compared. */
    private static final Pattern INCIDENTAL = Pattern.compile(
            ".*(\\.Index|\\.PID|TLSInfo\\.\\w+|JoinTokens\\.\\w+|Addr|Addresses\\.\\d|vxlanid_list"
                    + "|\\.Pid|\\d\\.(Created|Status)|\\wPath|SandboxKey)");

    private final DockerHost dockerd;
    private final DockerHost osmia;
    private final List<String> surprises = new ArrayList<>();

    Comparison(DockerHost dockerd, DockerHost osmia) {
        this.dockerd = dockerd;
        this.osmia = osmia;
    }

    /** The differences that the file does not list, and the listed ones that do not exist. */
    List<String> surprises(Path file) throws IOException {
        // The file lists the differences from this version; later ones have fewer of them.
        boolean exact = dockerd.call("GET", "/version", "").body().contains("\"Version\":\"20.10.");
        for (String entry : Files.readString(file).replaceAll("(?m)^#.*\n", "").strip().split("\n+(?=[A-Z])")) {
            List<String> lines = entry.replaceAll("\n +(?![ ~])", "").lines().toList();
            Map<String, String> differences = differences(ask(dockerd, lines.getFirst()), ask(osmia, lines.getFirst()));
            for (String listed : lines.subList(1, lines.size())) {
                String[] words = listed.strip().split(" ", 2);
                String paths = words[1].split(": ", 2)[0];
                if (!differences.keySet().removeIf(path -> path.matches(paths)) && exact && words[0].equals("~")) {
                    surprises.add(title(lines) + " does not differ in " + paths);
                }
            }
            differences.forEach((path, values) -> surprises.add(title(lines) + " differs in " + path + ": " + values));
        }
        return surprises;
    }

    private static String title(List<String> lines) {
        return "\n" + lines.getFirst().substring(0, Math.min(90, lines.getFirst().length()));
    }

    private static Map<String, String> ask(DockerHost host, String request) throws IOException {
        String[] parts = (request.replace("$IMAGE", PrivateDocker.IMAGE) + "  ").split(" ", 3);
        String path = target(host, parts[1]);
        String body = parts[2].strip();
        if (parts[0].equals("AWAIT")) {
            HostCluster.await(request, () -> host.call("GET", path, "").body().contains(parts[2].strip()));
            return Map.of();
        }
        if (body.equals("$SPEC")) {
            body = member(host, path.substring(0, path.indexOf("/update")), "Spec").toString();
        }
        for (MatchResult reference : ID_OF.matcher(body).results().toList()) {
            String object = reference.group(1);
            body = body.replace(reference.group(),
                    member(host, object, object.startsWith("/containers/") ? "Id" : "ID").getAsString());
        }
        DockerHost.Answer answer = host.call(parts[0], path, body);
        Map<String, String> values = new TreeMap<>(Map.of("status", Integer.toString(answer.status())));
        flatten("", answer.body().matches("(?s)[\\[{].*") ? answer.json() : new JsonPrimitive(answer.body()), values);
        return values;
    }

    private static String target(DockerHost host, String written) throws IOException {
        String path = written;
        if (path.contains("$NODE")) {
            path = path.replace("$NODE", member(host, "/info", "Swarm").getAsJsonObject().get("NodeID").getAsString());
        }
        if (path.contains("$VERSION")) {
            path = path.replace("$VERSION", member(host, path.substring(0, path.indexOf("/update")), "Version")
                    .getAsJsonObject().get("Index").getAsString());
        }
        return Pattern.compile("\\{.*}").matcher(path)
                .replaceAll(filters -> URLEncoder.encode(filters.group(), StandardCharsets.UTF_8));
    }

    private static JsonElement member(DockerHost host, String path, String key) throws IOException {
        DockerHost.Answer answer = host.call("GET", path, "");
        return Objects.requireNonNull(answer.json().getAsJsonObject().get(key), host.socket() + ": " + answer.body());
    }

    private static void flatten(String path, JsonElement json, Map<String, String> values) {
        String prefix = path.isEmpty() ? "" : path + ".";
        switch (json) {
            case JsonObject object when !object.isEmpty() ->
                object.asMap()
                        .forEach((key, value) -> flatten(prefix + ID.matcher(key).replaceAll("ID"), value, values));
            case JsonArray array when !array.isEmpty() -> {
                if (path.matches("(\\d+\\.)?Mounts")) { // an engine lists them in the order of a hash
                    array.asList().sort(
                            Comparator.comparing(mount -> mount.getAsJsonObject().get("Destination").getAsString()));
                }
                IntStream.range(0, array.size()).forEach(i -> flatten(prefix + i, array.get(i), values));
            }
            case JsonPrimitive value -> values.put(path, INCIDENTAL.matcher(path).matches() ? "any"
                    : value.isNumber() ? value.getAsBigDecimal().stripTrailingZeros().toPlainString()
                            : ID.matcher(TIME.matcher(value.getAsString()).replaceAll("TIME")).replaceAll("ID"));
            default -> values.put(path, json.toString());
        }
    }

    private static Map<String, String> differences(Map<String, String> docker, Map<String, String> osmia) {
        Map<String, String> differences = new TreeMap<>();
        Stream.concat(docker.keySet().stream(), osmia.keySet().stream()).forEach(path -> {
            String theirs = docker.getOrDefault(path, "absent");
            String ours = osmia.getOrDefault(path, "absent");
            boolean agree = theirs.equals(ours)
                    || (theirs.equals("null") && Set.of("absent", "{}", "[]").contains(ours))
                    || (path.equals("message") && ours.regionMatches(true, 0, theirs, 0, theirs.length()));
            if (!agree) {
                differences.put(path, "dockerd " + theirs + ", Osmia " + ours);
            }
        });
        return differences;
    }
}
