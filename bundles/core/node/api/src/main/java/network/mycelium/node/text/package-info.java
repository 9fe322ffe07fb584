/// Reads text files as editors save them ([TextFile]).
@Export
@Version("1.0.0")
package network.mycelium.node.text;

import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
