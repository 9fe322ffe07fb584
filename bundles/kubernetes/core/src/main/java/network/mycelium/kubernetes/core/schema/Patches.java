package network.mycelium.kubernetes.core.schema;

import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.StatusException;

/// JSON patch, merge patch and strategic merge patch.
public final class Patches {
    private Patches() {}

    /// @param type not [PatchType#APPLY]
    /// @param target an object of this kind, or its `Scale`
    /// @throws StatusException as Kubernetes answers a malformed or failing patch
    public static JsonObject apply(Kind kind, PatchType type, JsonObject target, byte[] patch) {
        throw StatusException.unsupportedMediaType(type.mediaType() + " is not supported");
    }
}
