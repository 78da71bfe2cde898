package io.osmia.dashboard;

import io.osmia.http.HttpException;
import io.osmia.http.HttpExchange;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32;
import java.util.zip.GZIPOutputStream;
import org.jspecify.annotations.Nullable;

/** Sends the files of {@code web}, compressed. A browser keeps them, and asks each time whether they have changed. */
final class WebFiles {

    private static final Pattern NAME = Pattern.compile("(?:/[\\w-]+)+(?:\\.module)?\\.(html|js|css|svg)");
    private static final Map<String, String> TYPES =
            Map.of("html", "text/html", "js", "text/javascript", "css", "text/css", "svg", "image/svg+xml");

    @SuppressWarnings("ArrayRecordComponent")
    private record Content(byte[] plain, byte[] compressed, String tag) {}

    private final String folder;
    private final Map<String, Content> loaded = new ConcurrentHashMap<>();

    /** @param folder for work on the pages: its files take precedence and are read for each request; may be empty */
    WebFiles(String folder) {
        this.folder = folder;
    }

    void send(HttpExchange exchange) throws IOException {
        String path = exchange.path().equals("/") ? "/index.html" : exchange.path();
        Matcher name = NAME.matcher(path.length() < 200 ? path : "");
        Content content = name.matches() && exchange.method().matches("GET|HEAD") ? content(path) : null;
        if (content == null) {
            throw new HttpException(404, "the dashboard has no such page");
        }
        exchange.setHeader("Cache-Control", "no-cache");
        exchange.setHeader("ETag", content.tag());
        exchange.setHeader("Vary", "Accept-Encoding");
        String type = TYPES.get(name.group(1)) + "; charset=utf-8";
        if (exchange.header("If-None-Match").filter(content.tag()::equals).isPresent()) {
            exchange.respond(304);
        } else if (exchange.header("Accept-Encoding").orElse("").contains("gzip")) {
            exchange.setHeader("Content-Encoding", "gzip");
            exchange.respond(200, type, content.compressed());
        } else {
            exchange.respond(200, type, content.plain());
        }
    }

    private @Nullable Content content(String path) throws IOException {
        if (!folder.isEmpty() && Files.isRegularFile(Path.of(folder, path))) {
            return prepared(Files.readAllBytes(Path.of(folder, path)));
        }
        if (!loaded.containsKey(path)) {
            try (InputStream resource = WebFiles.class.getResourceAsStream("/web" + path)) {
                if (resource != null) {
                    loaded.put(path, prepared(resource.readAllBytes()));
                }
            }
        }
        return loaded.get(path);
    }

    /** Preact's hooks import it by a bare name. That needs an import map, which is an inline script and so forbidden. */
    private static Content prepared(byte[] file) throws IOException {
        byte[] plain = new String(file, StandardCharsets.UTF_8)
                .replace("from\"preact\"", "from\"./preact.module.js\"")
                .getBytes(StandardCharsets.UTF_8);
        ByteArrayOutputStream compressed = new ByteArrayOutputStream();
        try (GZIPOutputStream gzip = new GZIPOutputStream(compressed)) {
            gzip.write(plain);
        }
        CRC32 checksum = new CRC32();
        checksum.update(plain);
        return new Content(plain, compressed.toByteArray(), "W/\"" + plain.length + "-" + checksum.getValue() + "\"");
    }
}
