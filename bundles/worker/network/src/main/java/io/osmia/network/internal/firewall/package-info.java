/** The input rules of ufw and firewalld, applied to published ports. */
@NullMarked
package io.osmia.network.internal.firewall;

import org.jspecify.annotations.NullMarked;
