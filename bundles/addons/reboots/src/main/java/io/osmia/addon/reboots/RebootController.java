package io.osmia.addon.reboots;

import io.osmia.client.plugin.Controller;
import io.osmia.client.plugin.ControllerContext;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.Designate;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/** Runs once the cluster has had a round of reboots, or the plugin has a window. */
@Component(configurationPid = "io.osmia.addon.reboots")
@Designate(ocd = RebootController.Config.class)
public final class RebootController implements Controller {

    static final String NAME = "reboots";

    @ObjectClassDefinition(name = "Reboots", description = "Unattended reboots of the machines that require one")
    @interface Config {

        @AttributeDefinition(description = "When the window opens, as a cron expression; empty for never")
        String window() default "";

        @AttributeDefinition(description = "Time zone of the window")
        String zone() default "UTC";

        @AttributeDefinition(description = "Minutes for which the window stays open", min = "1")
        int minutes() default 180;
    }

    private final Window window;

    @Activate
    public RebootController(Config config) {
        window = new Window(config.window(), config.zone(), Duration.ofMinutes(config.minutes()));
        var _ = window.openSince(Instant.now()); // refuses malformed settings
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public void run(ControllerContext context) throws InterruptedException {
        RebootPasses passes = new RebootPasses(context, window, InstantSource.system());
        while (true) {
            Thread.sleep(passes.next());
        }
    }
}
