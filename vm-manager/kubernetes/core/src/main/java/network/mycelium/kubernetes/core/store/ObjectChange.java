package network.mycelium.kubernetes.core.store;

import java.util.Optional;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.ObjectKey;

/// One change of one object.
///
/// @param before empty if the object was created
/// @param after empty if the object was deleted
public record ObjectChange(long revision, ObjectKey key, Optional<JsonObject> before, Optional<JsonObject> after) {}
