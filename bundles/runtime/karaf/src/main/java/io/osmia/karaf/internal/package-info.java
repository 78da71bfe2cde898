/** The part of the launcher that a node needs inside Apache Karaf. */
@NullMarked
package io.osmia.karaf.internal;

import org.jspecify.annotations.NullMarked;
