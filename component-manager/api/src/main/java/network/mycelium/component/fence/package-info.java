/// Fences: the right to do what at most one node of a network does at a time. Who needs one asks
/// [Fencing][network.mycelium.component.fence.Fencing]; who grants them to a network is a
/// [FencingAuthority][network.mycelium.component.fence.FencingAuthority].
@Export
@Version("1.4.0")
package network.mycelium.component.fence;

import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
