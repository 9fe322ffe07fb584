/// The operator shell as a service, for whatever brings people to it: the terminal, the control socket, SSH.
@Export
@Version("3.4.0")
package network.mycelium.shell;

import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
