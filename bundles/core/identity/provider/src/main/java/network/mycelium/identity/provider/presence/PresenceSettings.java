package network.mycelium.identity.provider.presence;

import network.mycelium.identity.core.swim.Timing;

/// The settings of failure detection that are in effect.
///
/// @param eco whether this node saves power
public record PresenceSettings(Timing timing, boolean eco) {
    public static final PresenceSettings DEFAULT = new PresenceSettings(Timing.DEFAULT, false);
}
