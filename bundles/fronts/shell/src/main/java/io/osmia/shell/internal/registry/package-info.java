/** {@code osmia registry}, and the credentials that Docker and Podman have stored. */
@NullMarked
package io.osmia.shell.internal.registry;

import org.jspecify.annotations.NullMarked;
