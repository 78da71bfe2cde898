package io.osmia.client;

import io.osmia.wire.swarmkit.Config;
import io.osmia.wire.swarmkit.Network;
import io.osmia.wire.swarmkit.Node;
import io.osmia.wire.swarmkit.Secret;
import io.osmia.wire.swarmkit.Service;
import io.osmia.wire.swarmkit.Volume;

/**
 * The return types that these methods had when catalogs could only read. The compiler makes bridge methods for them, so programs
 * that were compiled against those types still link.
 */
interface FormerSignatures {

    Catalog<Service> services();

    Catalog<Node> nodes();

    Catalog<Network> networks();

    Catalog<Volume> volumes();

    Catalog<Secret> secrets();

    Catalog<Config> configs();
}
