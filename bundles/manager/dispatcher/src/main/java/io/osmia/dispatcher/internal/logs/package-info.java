/** The log broker: brings the output of tasks from their nodes to clients. */
@NullMarked
package io.osmia.dispatcher.internal.logs;

import org.jspecify.annotations.NullMarked;
