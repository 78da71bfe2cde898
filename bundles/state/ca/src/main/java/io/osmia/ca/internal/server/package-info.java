/** The CA on the leader: issues certificates, rotates the root, uses external CAs. */
@NullMarked
package io.osmia.ca.internal.server;

import org.jspecify.annotations.NullMarked;
