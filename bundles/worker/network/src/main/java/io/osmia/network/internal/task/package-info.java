/** The interfaces, rules and routes in the namespace of a task. */
@NullMarked
package io.osmia.network.internal.task;

import org.jspecify.annotations.NullMarked;
