package network.mycelium.containers.images.document;

import java.util.List;
import java.util.Set;

/// What blobs are called by their kind.
public final class MediaTypes {
    public static final String INDEX = "application/vnd.oci.image.index.v1+json";
    public static final String MANIFEST = "application/vnd.oci.image.manifest.v1+json";
    public static final String CONFIG = "application/vnd.oci.image.config.v1+json";
    public static final String LAYER = "application/vnd.oci.image.layer.v1.tar";
    public static final String DOCKER_INDEX = "application/vnd.docker.distribution.manifest.list.v2+json";
    public static final String DOCKER_MANIFEST = "application/vnd.docker.distribution.manifest.v2+json";
    /// The documents that a registry is asked for.
    public static final List<String> DOCUMENTS = List.of(INDEX, MANIFEST, DOCKER_INDEX, DOCKER_MANIFEST);

    private static final Set<String> LAYERS = Set.of(
            LAYER,
            LAYER + "+gzip",
            LAYER + "+zstd",
            "application/vnd.docker.image.rootfs.diff.tar",
            "application/vnd.docker.image.rootfs.diff.tar.gzip",
            "application/vnd.docker.image.rootfs.diff.tar.zstd",
            "application/vnd.oci.image.layer.nondistributable.v1.tar",
            "application/vnd.oci.image.layer.nondistributable.v1.tar+gzip",
            "application/vnd.oci.image.layer.nondistributable.v1.tar+zstd",
            "application/vnd.docker.image.rootfs.foreign.diff.tar.gzip");

    private MediaTypes() {}

    public static boolean isIndex(String type) {
        return type.equals(INDEX) || type.equals(DOCKER_INDEX);
    }

    public static boolean isManifest(String type) {
        return type.equals(MANIFEST) || type.equals(DOCKER_MANIFEST);
    }

    /// Whether it is a layer that clients do not push with their image.
    public static boolean isForeign(String type) {
        return isLayer(type) && (type.contains(".nondistributable.") || type.contains(".foreign."));
    }

    /// Whether it is an archive of files that can be unpacked.
    public static boolean isLayer(String type) {
        return LAYERS.contains(type);
    }
}
