/** Passes calls on to the leader. */
@NullMarked
package io.osmia.listener.forwarding;

import org.jspecify.annotations.NullMarked;
