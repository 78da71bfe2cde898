package io.osmia.shell.internal.text;

import io.osmia.client.DeploymentCatalog;
import io.osmia.wire.osmia.Deployment;

/** Describes a deployment in one line. */
public final class DeploymentText {

    private DeploymentText() {}

    /** State, source and reason. The caller makes control characters visible. */
    public static String of(Deployment deployment) {
        String reason = DeploymentCatalog.reasonText(deployment);
        return DeploymentCatalog.stateText(deployment)
                + (deployment.getSource().isEmpty() ? "" : " (" + deployment.getSource() + ")")
                + (reason.isEmpty() ? "" : ": " + reason);
    }
}
