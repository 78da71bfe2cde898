/** The file formats of a swarm manager, and the translation of its objects. */
@NullMarked
package io.osmia.importer.internal;

import org.jspecify.annotations.NullMarked;
