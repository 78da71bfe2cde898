package io.osmia.addon.baseline;

import io.osmia.api.admission.AdmissionPolicy;
import io.osmia.api.admission.AdmissionRequest;
import io.osmia.api.admission.Finding;
import io.osmia.api.admission.ReviewedService;
import java.util.List;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.Designate;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/** Keeps deployers off the machines and away from other teams. The API itself hides the stored objects of others. */
@Component(configurationPid = "io.osmia.addon.baseline")
@Designate(ocd = BaselinePolicy.Config.class)
public final class BaselinePolicy implements AdmissionPolicy {

    static final String NAME = "baseline";

    /** An entry of a list that ends with {@code @NAME} holds only for that team, or for that object outside of teams. */
    @ObjectClassDefinition(name = "Baseline policy", description = "Admission rules for the role deployer, and optionally for all users")
    public @interface Config {
        @AttributeDefinition(description = "Whether the rules about host access also apply to operators and the administrator")
        boolean everybody() default false;

        @AttributeDefinition(description = "Rules that are turned off, as RULE or RULE@TEAM", required = false)
        String[] allow() default {};

        @AttributeDefinition(description = "Host folders that may be bind-mounted, in addition to the team's own", required = false)
        String[] folders() default {};

        @AttributeDefinition(description = "Capabilities that may be added, such as NET_ADMIN@TEAM", required = false)
        String[] capabilities() default {};

        @AttributeDefinition(description = "Registries for which deployers may use stored credentials, such as ghcr.io/shop@TEAM", required = false)
        String[] logins() default {};

        @AttributeDefinition(description = "If set, everybody's images must come from here, such as docker.io/library", required = false)
        String[] registries() default {};

        @AttributeDefinition(description = "Whether everybody's services and containers need CPU and memory limits")
        boolean limits() default false;
    }

    private final Config config;

    @Activate
    public BaselinePolicy(Config config) {
        this.config = config;
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public List<Finding> review(AdmissionRequest request) {
        Review review = new Review(config, request);
        if (review.isLimited() || config.everybody()) {
            StorageRules.check(review);
        }
        if (review.isLimited()) {
            NetworkRules.check(review);
        }
        if (request.after() instanceof ReviewedService service) {
            WorkloadRules.check(review, service);
            if (review.isLimited()) {
                LabelRules.check(review, service);
            }
        }
        return review.findings();
    }
}
