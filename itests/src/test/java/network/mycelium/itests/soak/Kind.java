package network.mycelium.itests.soak;

import java.util.Locale;

/// The kinds of ordinary events.
enum Kind {
    POWER_CUT(Effect.OUTAGE),
    STOP(Effect.OUTAGE),
    PAUSE(Effect.OUTAGE),
    /// A power cut of all hosts.
    BLACKOUT(Effect.BLACKOUT),
    /// A host exchanges no packets with the other nodes. Clients still reach it.
    CUT_LINK(Effect.IMPAIRMENT),
    FULL_DISK(Effect.IMPAIRMENT),
    UNLOAD_COMPONENT(Effect.IMPAIRMENT),
    /// The packets from a host to one other are lost.
    ONE_WAY_LINK(Effect.DISTURBANCE),
    NEW_ADDRESS(Effect.DISTURBANCE),
    MAINTENANCE(Effect.DISTURBANCE),
    /// The disk is replaced, and the node is restored from its backup.
    NEW_DISK(Effect.DATA_LOSS),
    /// The disk returns to a snapshot.
    OLD_DISK(Effect.DATA_LOSS),
    /// The same while no host has power, so that no node can take over in between.
    OLD_DISK_IN_BLACKOUT(Effect.DATA_LOSS),
    /// A node is revoked, and a new one joins on its host.
    REVOKE(Effect.DATA_LOSS),
    FIREWALL_RELOAD(Effect.LOAD),
    LARGE_COPY(Effect.LOAD),
    /// Another service is deployed and undeployed.
    DEPLOY(Effect.OPERATION),
    SCALE_TO_ZERO(Effect.OPERATION),
    UNDEPLOY(Effect.OPERATION),
    /// A new version of a directed bundle is rolled out and back.
    ROLLOUT(Effect.OPERATION),
    HELM_UPGRADE(Effect.OPERATION),
    UPDATE_COMPONENT(Effect.OPERATION),
    UPDATE_DISTRIBUTION(Effect.OPERATION);

    /// What an event does to its host.
    enum Effect {
        /// The node does not run.
        OUTAGE,
        /// No node runs.
        BLACKOUT,
        /// The node runs, but cannot serve.
        IMPAIRMENT,
        /// The node serves, but replicas and leaders may move.
        DISTURBANCE,
        /// The node leaves, and returns without some of its data.
        DATA_LOSS,
        /// The host has work to do.
        LOAD,
        /// None: the operator changes the network.
        OPERATION
    }

    final Effect effect;

    Kind(Effect effect) {
        this.effect = effect;
    }

    /// Whether it justifies an election, a restart or an alert.
    boolean isFault() {
        return effect != Effect.LOAD && this != DEPLOY && this != ROLLOUT;
    }

    boolean hasHost() {
        return effect != Effect.OPERATION && effect != Effect.BLACKOUT;
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
