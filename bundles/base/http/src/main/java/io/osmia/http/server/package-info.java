/** An HTTP/1.1 server on TCP and on unix sockets, with a virtual thread for each connection. */
@Export
@Version("0.1.0")
@NullMarked
package io.osmia.http.server;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
