package io.osmia.templates;

import java.util.Optional;

/** A function of templates that finds a text by its name. */
@FunctionalInterface
public interface Lookup {

    /** The text in UTF-8; empty when the name is unknown. An unknown name or invalid UTF-8 makes the expansion fail. */
    Optional<byte[]> find(String name);
}
