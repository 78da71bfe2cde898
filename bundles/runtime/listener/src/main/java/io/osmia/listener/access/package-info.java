/** Who a caller is, what it may call, and how much of the manager it may use. */
@NullMarked
package io.osmia.listener.access;

import org.jspecify.annotations.NullMarked;
