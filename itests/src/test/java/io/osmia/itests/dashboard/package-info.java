/** The dashboard of real nodes, in headless Chromium and at its WebSocket. */
@NullMarked
package io.osmia.itests.dashboard;

import org.jspecify.annotations.NullMarked;
