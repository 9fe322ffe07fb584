/// Deployments of containers, VMs and other tasks, for other bundles.
///
/// The services act as this node, exactly as its `container` commands do: a change is signed with the node's key, and
/// is refused if the node lacks the authority or if data would be lost. A bundle that offers them to remote callers
/// must authenticate those callers itself.
@Export
@Version("1.2.0")
package network.mycelium.containers;

import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
