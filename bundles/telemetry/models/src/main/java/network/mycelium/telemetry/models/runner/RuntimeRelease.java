package network.mycelium.telemetry.models.runner;

import network.mycelium.libp2p.multiformats.Cid;

/// The published jar of ONNX Runtime that workers load.
///
/// @param content its CID in the content store
public record RuntimeRelease(String version, String sha256, Cid content) {
    /// The release that the workers are compiled against. `pom.xml` has the same version.
    public static final RuntimeRelease PINNED = new RuntimeRelease(
            "1.29.0",
            "5933bbc0c6c4d89afc04bf7c11011de23a947509c1352e5bf5936e62a84e4d10",
            Cid.parse("bafybeicevl4fbkx5iwe6cpw6j735yptvg7ogowts7hytlkhn7dcqv43pya"));

    String coordinates() {
        return "com.microsoft.onnxruntime:onnxruntime:" + version;
    }

    String fileName() {
        return "onnxruntime-" + version + ".jar";
    }
}
