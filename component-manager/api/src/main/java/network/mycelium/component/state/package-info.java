/// Where the volumes and disks of instances are, and which copy is current. The entry point is
/// [InstanceStates][network.mycelium.component.state.InstanceStates].
@Export
@Version("1.4.0")
package network.mycelium.component.state;

import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
