package io.osmia.stack;

import com.google.gson.JsonElement;
import io.osmia.stack.internal.project.ImageSupply;

/** The result of an {@link ImageBuild}, with the engine's description of it. */
public record BuiltImage(String name, JsonElement inspection) {

    /** Names the image by its content. */
    public static BuiltImage of(ImageBuild build, JsonElement inspection) {
        return new BuiltImage(ImageSupply.contentTag(build.repository(), inspection), inspection);
    }
}
