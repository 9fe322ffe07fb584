/// Drivers that read sensors.
@Export
@Version("1.0.0")
package network.mycelium.telemetry.sensor;

import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
