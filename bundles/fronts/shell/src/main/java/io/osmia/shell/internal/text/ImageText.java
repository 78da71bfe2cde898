package io.osmia.shell.internal.text;

import java.util.List;

/** The images of services and tasks in lists. */
public final class ImageText {

    private ImageText() {}

    /** Without the digest, if the image also has a tag. */
    public static String shown(String image) {
        return image.replaceFirst("(:[^/:@]+)@.*", "$1");
    }

    /** The forms of an image that a filter can match: as in the spec, and as it may have been typed before the digest was added. */
    public static List<String> forms(String image) {
        return List.of(image, shown(image), image.replaceFirst(":latest@.*", ""));
    }
}
