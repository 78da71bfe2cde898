/** The flags of a node and their rules, shared by the builder and the launcher. Not for other programs. */
@NullMarked
package io.osmia.embed.flags;

import org.jspecify.annotations.NullMarked;
