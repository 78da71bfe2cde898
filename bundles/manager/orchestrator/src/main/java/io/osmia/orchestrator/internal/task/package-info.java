/** Tasks and slots: their states, and the edits that change them. The other packages build on this one. */
@NullMarked
package io.osmia.orchestrator.internal.task;

import org.jspecify.annotations.NullMarked;
