/** The leader's part of deployments (rule 3.18). */
@NullMarked
package io.osmia.deployments.internal;

import org.jspecify.annotations.NullMarked;
