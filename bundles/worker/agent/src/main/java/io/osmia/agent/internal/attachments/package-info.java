/** Attaches containers that are not tasks to networks of the cluster. */
@NullMarked
package io.osmia.agent.internal.attachments;

import org.jspecify.annotations.NullMarked;
