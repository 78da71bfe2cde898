package io.osmia.api.admission;

import java.util.List;
import org.osgi.annotation.versioning.ConsumerType;

/**
 * Reviews services, containers, networks and volumes before they are created or changed. Register an implementation as an
 * OSGi service of this type. Every policy has to pass {@code AdmissionPolicyTck} in {@code osmia-tck}.
 *
 * <p>The leader calls it on several threads at once, also for plans and checks, and may call it twice for one change. So a
 * review must have no side effects. Removals, scaling down and the cluster's own changes are not reviewed.
 *
 * <p>A policy is disabled until it is replaced if a call takes longer than 5 s. Only the local administrator can then
 * make changes. A call that throws, returns null or returns more than {@value #MOST_FINDINGS} findings refuses only that request.
 */
@ConsumerType
public interface AdmissionPolicy {

    int MOST_FINDINGS = 1000;

    /** The name in refusals: a lower-case letter, then up to 62 lower-case letters, digits and hyphens. Never changes. */
    String name();

    /** Returns the refusals and warnings; an empty list allows the change. */
    List<Finding> review(AdmissionRequest request) throws InterruptedException;
}
