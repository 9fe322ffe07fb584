package network.mycelium.ipfs.provider.command;

import java.io.IOException;
import java.io.PrintStream;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.ipfs.provider.Replicas;
import network.mycelium.ipfs.provider.Replicas.Pinned;
import network.mycelium.ipfs.store.Pins;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.CommandException;
import network.mycelium.node.command.Confirmation;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.UsageException;

/// `ipfs pin rm`: removes this member's pin, all pins on a root, or all pins of a revoked member.
///
/// @param network null outside of a network
record Unpinning(Pins pins, Replicas network, Arguments a, PrintStream out) {
    private static final int MAX_SHOWN = 20;
    private static final String UNDO =
            "The blocks stay until the next garbage collection; until then `ipfs pin add CID` undoes this.";

    Object run() throws IOException, CommandException {
        if (a.has("--of")) {
            if (a.has("CID") || a.has("--all")) {
                throw new UsageException("--of removes all pins of a member. Leave out the CID and --all.");
            }
            return ofMember(a.option("--of", ""));
        }
        Cid cid = Words.cid(a);
        return a.has("--all") ? all(cid) : own(cid);
    }

    private Object own(Cid cid) throws IOException {
        boolean local = pins.remove(cid);
        boolean listed = network != null && network.unpin(cid);
        Optional<String> others = Optional.ofNullable(network)
                .flatMap(all -> all.pin(cid))
                .map(pin -> "%s is still pinned by %s. `ipfs pin rm %1$s --all` removes these pins too."
                        .formatted(cid, String.join(", ", pin.owners())));
        if (!local && !listed) {
            throw new IOException(others.map(text -> "This member has no such pin. " + text)
                    .orElse("%s is not pinned. See `ipfs pin ls`.".formatted(cid)));
        }
        return new Shown(
                others.orElse("Unpinned %s. The next garbage collection removes it, unless another pin includes it."
                        .formatted(cid)),
                Map.of("cid", cid.toString()));
    }

    private Object all(Cid cid) throws IOException, CommandException {
        Pinned pin = NetworkIdentity.needed(network)
                .pin(cid)
                .orElseThrow(
                        () -> new IOException("No member pins %s; `ipfs replicas` lists the pins.".formatted(cid)));
        confirm("These pins are removed, and the network drops the replicas:", List.of(pin));
        network.unpinAll(cid);
        pins.remove(cid);
        return new Shown("%s is unpinned in the network. %s".formatted(cid, UNDO), Map.of("cid", cid.toString()));
    }

    private Object ofMember(String member) throws IOException, CommandException {
        List<Pinned> owned = NetworkIdentity.needed(network).pinsOf(member);
        confirm(
                "The pins of %s on %d roots are removed. Content that no other member pins is dropped:"
                        .formatted(member, owned.size()),
                owned);
        network.unpinRevoked(member);
        return new Shown(
                "%d pins of %s are removed. %s".formatted(owned.size(), member, UNDO),
                Map.of("cids", owned.stream().map(pin -> pin.root().toString()).toList()));
    }

    private void confirm(String what, List<Pinned> affected) throws IOException, CommandException {
        if (a.has("--yes")) {
            return;
        }
        var preview = new StringBuilder(what);
        affected.stream()
                .limit(MAX_SHOWN)
                .forEach(pin -> preview.append("\n  %s  %d bytes, pinned by %s"
                        .formatted(pin.root(), pin.bytes(), String.join(", ", pin.owners()))));
        if (affected.size() > MAX_SHOWN) {
            preview.append(
                    "\n  and %d more; `ipfs replicas --of MEMBER` lists all".formatted(affected.size() - MAX_SHOWN));
        }
        Confirmation.require(preview.toString(), a, out);
    }
}
