package io.osmia.engineproxy.internal;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.JsonParser;
import io.osmia.engineproxy.internal.engine.LocalEngine;
import io.osmia.engineproxy.internal.engine.NodeEngine;
import io.osmia.transport.HttpCall;
import io.osmia.wire.engine.GoJson;
import io.osmia.wire.osmia.BaseImage;
import io.osmia.wire.osmia.EngineRequest;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.zip.GZIPInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveInputStream;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/** Changes the archive of an image so that this node's engine can load it. */
final class IncomingImage {

    private static final String MANIFEST = "manifest.json";
    private static final String OF_BASE = "base/";
    private static final String OF_NEW = "new/";
    private static final int BUFFER = 128 << 10;

    private IncomingImage() {}

    /** Podman 4.3 loads no compressed archive, and Docker with containerd's image store none that lacks a layer. */
    static boolean needsChanges(EngineRequest request, NodeEngine.Current node) {
        return request.getPath().equals("/images/load")
                && (request.hasBase() || (request.getGzip() && node.isPodman()));
    }

    static void pass(EngineRequest request, LocalEngine engine, InputStream body, OutputStream target)
            throws IOException {
        try (InputStream archive = request.getGzip() ? new GZIPInputStream(body, BUFFER) : body;
                OutputStream out = new BufferedOutputStream(target, BUFFER)) {
            if (request.hasBase()) {
                addLayers(request.getBase(), engine, archive, out);
            } else {
                archive.transferTo(out);
            }
        } catch (JsonParseException | IllegalStateException | IndexOutOfBoundsException e) {
            throw new IOException("the archive has no valid manifest", e);
        }
    }

    /** Writes the files of both images, and a manifest that has the first layers of the base. The engine drops the files that it does not name. */
    private static void addLayers(BaseImage base, LocalEngine engine, InputStream archive, OutputStream target)
            throws IOException {
        if (!base.getId().matches("sha256:[0-9a-f]{64}")) {
            throw new IOException("the base is not the id of an image");
        }
        TarArchiveOutputStream out = new TarArchiveOutputStream(target);
        out.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
        out.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_POSIX);
        JsonObject image = copy(archive, OF_NEW, out);
        List<String> present;
        try (HttpCall saved = engine.open(LocalEngine.request("GET", "/images/" + base.getId() + "/get").build())) {
            present = GoJson.texts(copy(saved.body(), OF_BASE, out), "Layers");
        }
        List<String> sent = GoJson.texts(image, "Layers");
        JsonArray layers = new JsonArray();
        for (int i = 0; i < sent.size(); i++) {
            layers.add(i < base.getLayers() ? OF_BASE + present.get(i) : OF_NEW + sent.get(i));
        }
        image.add("Layers", layers);
        image.addProperty("Config", OF_NEW + GoJson.text(image, "Config"));
        byte[] manifest = ("[" + image + "]").getBytes(StandardCharsets.UTF_8);
        TarArchiveEntry entry = new TarArchiveEntry(MANIFEST);
        entry.setSize(manifest.length);
        out.putArchiveEntry(entry);
        out.write(manifest);
        out.closeArchiveEntry();
        out.finish();
    }

    /** Copies the files of an archive into a folder, and returns the image of its manifest. */
    private static JsonObject copy(InputStream archive, String folder, TarArchiveOutputStream out) throws IOException {
        TarArchiveInputStream in = new TarArchiveInputStream(archive);
        String manifest = "";
        for (TarArchiveEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
            if (entry.getName().equals(MANIFEST)) {
                manifest = new String(in.readAllBytes(), StandardCharsets.UTF_8);
            } else if (entry.getSize() > 0) {
                entry.setName(folder + entry.getName());
                out.putArchiveEntry(entry);
                in.transferTo(out);
                out.closeArchiveEntry();
            }
        }
        return JsonParser.parseString(manifest).getAsJsonArray().get(0).getAsJsonObject();
    }
}
