/// Distributed RAM: the whole state of a running guest is kept on another node, so that it goes on there when its own
/// node dies. Whoever runs guests offers them as [network.mycelium.ram.Guest] and [network.mycelium.ram.GuestHost].
@Export
@Version("1.3.0")
package network.mycelium.ram;

import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
