/// How far other nodes and publishers can be relied on, as this node saw them. The entry point is
/// [Trust][network.mycelium.trust.Trust].
@Export
@Version("1.0.0")
package network.mycelium.trust;

import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
