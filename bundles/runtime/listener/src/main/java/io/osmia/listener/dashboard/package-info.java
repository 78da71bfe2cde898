/** The port of the dashboard. Sessions and pages are in the front, {@code dashboard}. */
@NullMarked
package io.osmia.listener.dashboard;

import org.jspecify.annotations.NullMarked;
