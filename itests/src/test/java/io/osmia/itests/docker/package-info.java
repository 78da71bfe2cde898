/** The Docker Engine API of real nodes, as Docker's own clients use it, and beside a real dockerd in swarm mode. */
@NullMarked
package io.osmia.itests.docker;

import org.jspecify.annotations.NullMarked;
