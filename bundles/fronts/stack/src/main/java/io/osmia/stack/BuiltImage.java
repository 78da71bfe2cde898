package io.osmia.stack;

import com.google.gson.JsonElement;

/** The result of an {@link ImageBuild}, with the engine's description of it. */
public record BuiltImage(String name, JsonElement inspection) {}
