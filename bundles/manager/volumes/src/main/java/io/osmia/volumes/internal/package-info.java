/** What the leader does about cluster volumes. */
@NullMarked
package io.osmia.volumes.internal;

import org.jspecify.annotations.NullMarked;
