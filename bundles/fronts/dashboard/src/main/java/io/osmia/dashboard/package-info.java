/** The dashboard: its sessions, its files, and the bridge from a page to the gRPC API. The pages are in {@code web}. */
@NullMarked
package io.osmia.dashboard;

import org.jspecify.annotations.NullMarked;
