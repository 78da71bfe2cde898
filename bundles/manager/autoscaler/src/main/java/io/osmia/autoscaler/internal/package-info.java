/** Sets the replicas of services by their load (rule 3.11). */
@NullMarked
package io.osmia.autoscaler.internal;

import org.jspecify.annotations.NullMarked;
