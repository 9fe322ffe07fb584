/// Host resources outside the node's heap: memory, disk, CPUs and GPUs. Bundles reserve them before use.
@Export
@Version("1.3.0")
package network.mycelium.node.resources;

import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
