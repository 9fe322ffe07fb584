package network.mycelium.containers.provider.backup;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import network.mycelium.component.Directive;
import network.mycelium.component.Director;
import network.mycelium.component.Ordinals;
import network.mycelium.component.state.InstanceStates;
import network.mycelium.component.state.StateBinding;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.Volume;
import network.mycelium.containers.provider.backup.ItemName.Kind;
import network.mycelium.containers.provider.directive.Directed;
import network.mycelium.containers.provider.volume.PinnedVolumes;
import network.mycelium.containers.provider.volume.UndeployedData;
import network.mycelium.containers.provider.volume.VolumeName;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.libp2p.PeerId;

/// Finds the replicas that run from a volume or disk, and moves them from lost nodes to this one.
///
/// @param self this node's peer ID
record DataOwners(
        Director director, InstanceStates states, PinnedVolumes pinned, NetworkIdentity identity, String self) {
    /// An instance that uses an item.
    ///
    /// @param signed the directive that it is, or is an ordinal of
    record User(Directive signed, Directive instance, int ordinal) {}

    List<User> users(ItemName item) {
        List<User> users = new ArrayList<>();
        for (Directive signed : director.directives()) {
            List<Directive> instances = Directed.document(signed).isEmpty() ? List.of() : Ordinals.expand(signed);
            for (int i = 0; i < instances.size(); i++) {
                if (uses(instances.get(i).instance(), item)) {
                    users.add(new User(signed, instances.get(i), i));
                }
            }
        }
        return users;
    }

    private boolean uses(String instance, ItemName item) {
        if (item.kind() == Kind.DISK) {
            return instance.equals(item.name());
        }
        Volume.Kind kind = switch (item.kind()) {
            case REPLICATED -> Volume.Kind.REPLICATED;
            case NETWORK -> Volume.Kind.NETWORK;
            default -> Volume.Kind.LOCAL;
        };
        return pinned.deployed(instance)
                .flatMap(deployment -> VolumeName.parse(item.name()).flatMap(name -> name.in(deployment)))
                .filter(volume -> volume.kind() == kind)
                .isPresent();
    }

    /// Whether a node is another member. After a restore that is a new one, and its data is in use.
    boolean isOtherMember(String peer) {
        return !peer.equals(self)
                && identity.member(PeerId.parse(peer))
                        .filter(member -> !member.revoked())
                        .isPresent();
    }

    /// Whether an item is named after a node that is no longer a member. Such a name ends as a peer ID of the node.
    boolean isOfLostNode(ItemName item) {
        String id = item.copy().substring(item.copy().lastIndexOf('-') + 1);
        return item.copy().contains("-")
                && identity.members().stream()
                        .filter(member -> !member.revoked())
                        .flatMap(Member::keys)
                        .noneMatch(key -> key.toString().endsWith(id));
    }

    /// The node that a replica is bound to.
    Optional<String> owner(User user, int replica) {
        return states.bindings(user.instance.key()).stream()
                .filter(one -> one.replica() == replica)
                .map(StateBinding::owner)
                .findFirst();
    }

    /// The replica that this node has; a node has at most one.
    Optional<Integer> ownReplica(User user) {
        return states.bindings(user.instance.key()).stream()
                .filter(one -> one.owner().equals(self))
                .map(StateBinding::replica)
                .findFirst();
    }

    /// The names of the local volumes that an instance mounts.
    List<String> volumes(User user) {
        return pinned.deployed(user.instance.instance()).stream()
                .flatMap(deployment -> deployment.volumes().stream()
                        .filter(volume -> volume.kind() == Volume.Kind.LOCAL)
                        .map(volume -> VolumeName.of(deployment, volume).toString()))
                .toList();
    }

    /// Makes a volume that no deployment mounts the current one, once those of the same replica are here too.
    void adopt(ItemName item, List<String> here) throws IOException {
        if (VolumeName.parse(item.name())
                .filter(name -> pinned.deployed(name.instance()).isEmpty())
                .isPresent()) {
            new UndeployedData(states, director).adopt(item.name(), OptionalInt.of(item.replica()), self, here);
        }
    }

    /// As `volume choose`. No backup has a host path, so a replica with one waits for the operator.
    void choose(User user, int replica) throws IOException {
        if (user.signed.concernsAll()
                || pinned.deployed(user.instance.instance())
                        .filter(Deployment::writesHostPath)
                        .isPresent()
                || owner(user, replica).filter(self::equals).isPresent()) {
            return;
        }
        try {
            states.choose(
                    user.signed.key(),
                    user.signed.key().equals(user.instance.key()) ? replica : user.ordinal,
                    self,
                    false);
        } catch (Director.RefusedException e) {
            throw new IOException(e.getMessage(), e);
        }
    }
}
