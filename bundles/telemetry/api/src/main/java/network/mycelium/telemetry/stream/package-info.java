/// Streams: named, durable sequences of messages that members read from an offset.
@Export
@Version("1.0.0")
package network.mycelium.telemetry.stream;

import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
