/// Login targets on a node other than its shell, such as containers. Bundles offer them to login servers.
@Export
@Version("1.1.0")
package network.mycelium.node.login;

import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
