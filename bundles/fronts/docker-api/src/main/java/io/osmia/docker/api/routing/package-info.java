/** The table of routes, and the requests, filters, responses and errors that all routes share. */
@NullMarked
package io.osmia.docker.api.routing;

import org.jspecify.annotations.NullMarked;
