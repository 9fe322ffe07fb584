package network.mycelium.capsules.provider.task;

import java.nio.file.Path;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import network.mycelium.capsules.Capsules;
import network.mycelium.capsules.Lineage;
import network.mycelium.capsules.runner.JobRunner;
import network.mycelium.capsules.runner.SharedCapacity;
import network.mycelium.component.ComponentManager;
import network.mycelium.component.Director;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.Presence;
import network.mycelium.ipfs.ContentCopies;
import network.mycelium.ipfs.ContentSharing;
import network.mycelium.ipfs.ContentStore;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.mycorrhiza.market.Market;
import network.mycelium.node.command.Access;
import network.mycelium.node.resources.Grants;
import network.mycelium.node.resources.Resources;
import network.mycelium.storage.Stores;
import network.mycelium.trust.Trust;

/// What jobs use of their node.
///
/// @param workDirectory for inputs and outputs of running tasks; emptied at each start
public record JobServices(
        Host host,
        NetworkIdentity identity,
        Capsules capsules,
        Lineage lineage,
        ContentStore content,
        Stores stores,
        Resources resources,
        Grants grants,
        ComponentManager components,
        Path workDirectory,
        InstantSource clock,
        Changing current) {

    /// The settings, and the services that come and go.
    public interface Changing {
        JobSettings settings();

        /// The highest ranking first.
        List<JobRunner> runners();

        Optional<Market> market();

        Optional<Presence> presence();

        Optional<Director> director();

        Optional<Trust> trust();

        Optional<ContentCopies> copies();

        Optional<ContentSharing> sharing();
    }

    public PeerId self() {
        return host.id();
    }

    public JobSettings settings() {
        return current.settings();
    }

    public String name(PeerId peer) {
        return identity.member(peer)
                .map(Member::name)
                .orElseGet(() -> peer.equals(self()) ? "this node" : peer.toString());
    }

    /// The sorted names, separated by commas.
    public String names(Collection<PeerId> peers) {
        return peers.stream().map(this::name).distinct().sorted().collect(Collectors.joining(", "));
    }

    public boolean isGuest(PeerId peer) {
        return identity.isGuest(peer);
    }

    /// Whether a revocation separates this node from another member. A revoked member's later keys belong to nobody.
    public boolean isCutOff(PeerId peer) {
        return isRevoked(peer) || isRevoked(self());
    }

    public boolean isRevoked(PeerId peer) {
        return identity.member(peer).map(Member::revoked).orElse(true);
    }

    /// What the owner shares in the market now.
    SharedCapacity shared() {
        return current.market()
                .flatMap(market -> market.status().offer())
                .filter(offer -> offer.unavailable().isEmpty())
                .map(offer -> offer.terms().amounts())
                .map(amounts -> new SharedCapacity(amounts.milliCpus(), amounts.memoryBytes()))
                .orElse(SharedCapacity.NONE);
    }

    public boolean hasAccess(PeerId peer, Access least) {
        return identity.member(peer)
                .filter(member -> !member.revoked() && member.peer().equals(peer))
                .filter(member -> member.access().compareTo(least) >= 0)
                .isPresent();
    }
}
