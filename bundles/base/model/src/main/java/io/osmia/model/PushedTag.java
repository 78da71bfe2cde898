package io.osmia.model;

import java.util.regex.Pattern;

/**
 * Names one version of an image that was pushed to the nodes, such as {@code shop:2-pushed-3f9a0c51d7e2} for {@code shop:2}. Engines know
 * digests only for the images of registries, so services are pinned to this tag.
 */
public final class PushedTag {

    /** The last versions of an image stay even if no service names them: a stack can bring a removed service back. */
    public static final int LAST_VERSIONS = 10;

    private static final int DIGITS = 12;

    /** Users' own tags often end with 12 digits of a commit. */
    private static final String MARK = "-pushed-";
    private static final Pattern SUFFIX = Pattern.compile(MARK + "[0-9a-f]{" + DIGITS + "}$");

    private PushedTag() {}

    /** The part of a content digest that tags use. */
    public static String version(String contentDigest) {
        return contentDigest.substring(0, Math.min(DIGITS, contentDigest.length()));
    }

    public static String of(String name, String contentDigest) {
        return ImageReference.withTag(name) + MARK + version(contentDigest);
    }

    /** Whether the reference names a version of the image with this name. */
    public static boolean isVersionOf(String name, String reference) {
        return !ImageReference.localName(name).equals(ImageReference.localName(reference))
                && ImageReference.localName(name).equals(ImageReference.localName(name(reference)));
    }

    /** The reference without its version, if it has one. */
    public static String name(String reference) {
        return SUFFIX.matcher(reference).replaceFirst("");
    }

    public static boolean is(String reference) {
        return SUFFIX.matcher(reference).find();
    }

    /** The same version, with the name in this spelling. */
    public static String respelled(String name, String reference) {
        return of(name, reference.substring(reference.length() - DIGITS));
    }
}
