/// Content-addressed files that a network stores and that IPFS tools understand.
@Export
@Version("1.7.0")
package network.mycelium.ipfs;

import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
