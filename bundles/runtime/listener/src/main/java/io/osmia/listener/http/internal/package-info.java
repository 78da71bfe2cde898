/** An HTTP/1.1 server on netty's codec, with a virtual thread for each connection. */
@NullMarked
package io.osmia.listener.http.internal;

import org.jspecify.annotations.NullMarked;
