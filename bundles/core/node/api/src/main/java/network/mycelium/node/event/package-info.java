/// Events of a node. Bundles publish them to listeners, such as the HTTP API.
@Export
@Version("1.0.0")
package network.mycelium.node.event;

import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
