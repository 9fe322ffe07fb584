/// Notifications about alerts, and the channels that deliver them.
@Export
@Version("1.0.0")
package network.mycelium.telemetry.channel;

import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
