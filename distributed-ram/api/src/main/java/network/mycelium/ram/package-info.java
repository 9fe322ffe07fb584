/// Distributed RAM: the whole state of a running guest is replicated to another node, where it resumes when its own
/// node dies. The component that runs guests offers them as [network.mycelium.ram.Guest] and
/// [network.mycelium.ram.GuestHost].
@Export
@Version("1.4.0")
package network.mycelium.ram;

import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
