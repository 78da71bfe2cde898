package io.osmia.addon.images;

import io.osmia.client.plugin.Controller;
import io.osmia.client.plugin.ControllerContext;
import java.time.InstantSource;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.Designate;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/** Runs while a service or the cluster has {@code osmia.auto-update}, or routes have a proxy. */
@Component(configurationPid = "io.osmia.addon.images")
@Designate(ocd = ImageController.Config.class)
public final class ImageController implements Controller {

    static final String NAME = "images";

    @ObjectClassDefinition(name = "Images", description = "Automatic updates of images")
    @interface Config {

        @AttributeDefinition(description = "Seconds between two checks of a tag at its registry", min = "1")
        int seconds() default 3600;
    }

    private final int seconds;

    @Activate
    public ImageController(Config config) {
        seconds = config.seconds();
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public void run(ControllerContext context) throws InterruptedException {
        ImagePasses passes = new ImagePasses(context, seconds, InstantSource.system(), System::nanoTime);
        while (true) {
            Thread.sleep(passes.next());
        }
    }
}
