import com.google.gson.GsonBuilder;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/**
 * Prints Maven's CycloneDX list, completed from the shipped files. Maven knows neither what libraries embed nor how the build rewrites
 * them. The arguments are that list, the table of embedded libraries, and the distribution's folder with its Java.
 */
final class LibraryList {

    private final JsonArray components;
    private final Map<String, JsonObject> byPurl = new TreeMap<>();

    private LibraryList(JsonArray components) {
        this.components = components;
        for (JsonElement each : components) {
            JsonObject component = each.getAsJsonObject();
            component.remove("hashes");
            byPurl.put(component.get("purl").getAsString().replaceFirst("\\?.*", ""), component);
        }
    }

    public static void main(String[] arguments) throws IOException, NoSuchAlgorithmException {
        JsonObject bom = JsonParser.parseString(Files.readString(Path.of(arguments[0]))).getAsJsonObject();
        Path home = Path.of(arguments[2]);
        LibraryList list = new LibraryList(bom.getAsJsonArray("components"));
        try (Stream<Path> files = Files.walk(home, 2)) {
            for (Path jar : files.filter(file -> file.toString().endsWith(".jar")).sorted().toList()) {
                list.addFile(jar, home.relativize(jar).toString());
                list.addContent(jar, home.relativize(jar).toString());
            }
        }
        list.addEmbedded(Path.of(arguments[1]));
        list.addJava(home.resolve("java/release"));
        System.out.println(new GsonBuilder().setPrettyPrinting().disableHtmlEscaping().create().toJson(bom));
    }

    private void addFile(Path jar, String location) throws IOException, NoSuchAlgorithmException {
        String name = jar.getFileName().toString().replace(".jar", "").replace("osmia-launcher", "osmia-distribution");
        List<String> named = byPurl.keySet().stream().filter(purl -> purl.contains("/" + name + "@")).toList();
        if (named.size() != 1) {
            throw new IOException(location + " needs exactly one entry in Maven's list, which has " + named);
        }
        byte[] digest = MessageDigest.getInstance("SHA-256").digest(Files.readAllBytes(jar));
        JsonObject hash = object("alg", "SHA-256");
        hash.addProperty("content", HexFormat.of().formatHex(digest));
        array(add(named.getFirst(), location), "hashes").add(hash);
    }

    private void addContent(Path file, String location) throws IOException {
        try (ZipFile jar = new ZipFile(file.toFile())) {
            for (ZipEntry entry : Collections.list(jar.entries())) {
                if (entry.getName().matches("META-INF/maven/.*/pom\\.properties")) {
                    Properties pom = new Properties();
                    pom.load(jar.getInputStream(entry));
                    add("pkg:maven/" + pom.get("groupId") + "/" + pom.get("artifactId") + "@" + pom.get("version"), location);
                }
            }
        }
    }

    private void addEmbedded(Path table) throws IOException {
        String location = "";
        for (String line : Files.readAllLines(table)) {
            if (line.startsWith("pkg:")) {
                if (!byPurl.containsKey(line)) {
                    throw new IOException(table + ": " + line + " is not shipped; write what its new version embeds");
                }
                location = occurrences(byPurl.get(line)).get(0).getAsJsonObject().get("location").getAsString();
            } else if (line.strip().startsWith("pkg:")) {
                add(line.strip(), location);
            }
        }
    }

    private void addJava(Path release) throws IOException {
        Properties facts = new Properties();
        facts.load(new StringReader(Files.readString(release).replace("\"", "")));
        String version = facts.getProperty("JAVA_VERSION");
        JsonObject java = add("pkg:generic/openjdk@" + version, "java");
        java.addProperty("type", "platform");
        java.addProperty("scope", "optional");
        java.addProperty("description", "Only in the archive with Java");
        java.addProperty("cpe", "cpe:2.3:a:oracle:openjdk:" + version + ":*:*:*:*:*:*:*");
    }

    private JsonObject add(String purl, String location) {
        JsonObject component = byPurl.computeIfAbsent(purl, this::create);
        if (!occurrences(component).contains(object("location", location))) {
            occurrences(component).add(object("location", location));
        }
        return component;
    }

    private JsonObject create(String purl) {
        String[] parts = purl.split("[/@]");
        JsonObject component = object("type", "library");
        component.addProperty("bom-ref", purl);
        if (parts.length == 4) {
            component.addProperty("group", parts[1]);
        }
        component.addProperty("name", parts[parts.length - 2]);
        component.addProperty("version", parts[parts.length - 1]);
        component.addProperty("purl", purl);
        components.add(component);
        return component;
    }

    private static JsonArray occurrences(JsonObject component) {
        return array(component.asMap().computeIfAbsent("evidence", _ -> new JsonObject()).getAsJsonObject(), "occurrences");
    }

    private static JsonArray array(JsonObject parent, String key) {
        return parent.asMap().computeIfAbsent(key, _ -> new JsonArray()).getAsJsonArray();
    }

    private static JsonObject object(String key, String value) {
        JsonObject object = new JsonObject();
        object.addProperty(key, value);
        return object;
    }
}
