package io.osmia.simulation;

import java.util.HashSet;
import java.util.Set;

/** Which machines can get an image. A machine keeps each image that it has pulled, also after the registry has deleted it. */
final class ImagePulls {

    private record Copy(String machine, String image) {}

    private final Set<String> deleted = new HashSet<>();
    private final Set<Copy> copies = new HashSet<>();

    /** An expired login has the same effect. */
    void delete(String image) {
        deleted.add(image);
    }

    void push(String image) {
        deleted.remove(image);
    }

    /** Returns whether the machine has the image afterwards. */
    boolean pull(String machine, String image) {
        Copy copy = new Copy(machine, image);
        if (!deleted.contains(image)) {
            copies.add(copy);
        }
        return copies.contains(copy);
    }
}
