package io.osmia.stack.internal.project;

import io.osmia.stack.internal.deploy.StackDiff;
import io.osmia.wire.swarmkit.ServiceSpec;

/**
 * A part of a spec that the files do not state, and that the running tasks lack. It cannot be migrated, since it follows from the
 * files and images. An unchanged service stays up to date, and gets the part with the next change of its tasks.
 *
 * @param without the wanted spec without that part
 * @param whenPostponed corrects the report of the deployment
 */
record Addition(ServiceSpec without, Runnable whenPostponed) {

    void postponeIfUnchanged(ServiceSpec.Builder wanted, ServiceSpec deployed) {
        if (StackDiff.keepsTasks(without.getTask(), deployed.getTask())) {
            wanted.clear().mergeFrom(without);
            whenPostponed.run();
        }
    }
}
