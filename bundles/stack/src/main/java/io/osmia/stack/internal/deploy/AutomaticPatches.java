package io.osmia.stack.internal.deploy;

import io.osmia.model.ImageReference;
import io.osmia.model.VersionTag;
import io.osmia.settings.ServiceSettings;
import io.osmia.stack.internal.spec.Namespace;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.util.Optional;
import java.util.function.Consumer;

/** Keeps the patch that an automatic update has deployed while the files name the same tag, which would else downgrade the service. */
public final class AutomaticPatches {

    private AutomaticPatches() {}

    /** The image to deploy in place of the written one, which is often the same. */
    public static String image(String written, ServiceSpec former) {
        boolean unchanged = ImageReference.parse(written).equals(ImageReference.parse(inFile(former)));
        return patch(former).filter(patch -> unchanged && isPatch(written, patch)).orElse(written);
    }

    /** Marks a service that has got a patch from {@link #image}, and warns of that or of a downgrade. */
    static void note(ServiceSpec.Builder wanted, ServiceSpec stored, Consumer<String> warnings) {
        String subject = "service " + wanted.getAnnotations().getName();
        String written = inFile(wanted.build());
        String tag = tag(wanted.build());
        if (isPatch(written, tag)) {
            ServiceSettings.PATCHED.set(wanted, tag);
            warnings.accept(subject + " keeps the image tag " + tag
                    + " from an automatic update; write that in the stack file in place of " + written);
        } else {
            patch(stored).filter(patch -> isPatch(tag, patch)).ifPresent(
                    patch -> warnings.accept(
                            subject + " is downgraded to " + tag + " from " + patch + " of an automatic update"));
        }
    }

    /** Empty if the service has got another image since. */
    private static Optional<String> patch(ServiceSpec spec) {
        return ServiceSettings.PATCHED.find(spec).filter(tag(spec)::equals);
    }

    private static boolean isPatch(String image, String later) {
        return ImageReference.parse(image).filter(from -> from.digest().isEmpty())
                .flatMap(from -> ImageReference.parse(later).filter(to -> to.repository().equals(from.repository()))
                        .flatMap(to -> VersionTag.step(from.tag(), to.tag())))
                .equals(Optional.of(VersionTag.Step.PATCH));
    }

    private static String inFile(ServiceSpec spec) {
        return spec.getAnnotations().getLabelsOrDefault(Namespace.IMAGE_LABEL, "");
    }

    private static String tag(ServiceSpec spec) {
        return spec.getTask().getContainer().getImage().replaceFirst("@.*", "");
    }
}
