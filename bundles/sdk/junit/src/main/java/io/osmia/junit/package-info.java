/** A real cluster in the JVM of a test: {@link io.osmia.junit.OsmiaCluster}. */
@NullMarked
package io.osmia.junit;

import org.jspecify.annotations.NullMarked;
