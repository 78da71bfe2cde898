package io.osmia.deployments.internal;

import io.osmia.wire.osmia.DeploymentFailure;
import java.util.Comparator;
import java.util.List;

/** The state of one step of a deployment, or of one of its services. */
sealed interface Finding {

    Finding DONE = new Done();
    Finding BUSY = new Busy("");

    record Done() implements Finding {}

    /** @param reason for people; may be empty */
    record Busy(String reason) implements Finding {}

    /** The service waits for another one of the deployment, whose finding counts. */
    record Held() implements Finding {}

    /** Only a person or a returning node lets it go on. */
    record Waiting(String reason, boolean promotable) implements Finding {}

    record Failed(DeploymentFailure failure) implements Finding {

        Failed(DeploymentFailure.Cause cause, String service, String taskId, String why) {
            this(DeploymentFailure.newBuilder().setCause(cause).setService(service).setTaskId(taskId)
                    .setReason(Lines.cut(service.isEmpty() ? why : "service " + service + ": " + why)).build());
        }
    }

    /** The finding for all services together. */
    static Finding of(List<Finding> services) {
        return services.stream().min(Comparator.comparingInt(Finding::rank)).orElse(DONE);
    }

    private static int rank(Finding finding) {
        return switch (finding) {
            case Failed _ -> 0;
            case Busy _ -> 1;
            case Waiting waiting -> waiting.promotable() ? 3 : 2;
            case Held _ -> 4;
            case Done _ -> 5;
        };
    }
}
