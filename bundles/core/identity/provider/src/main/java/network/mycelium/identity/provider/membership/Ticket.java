package network.mycelium.identity.provider.membership;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import network.mycelium.identity.core.state.Pin;
import network.mycelium.identity.core.wire.Fields;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.identity.provider.view.MemberNames;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// What is written on a ticket: `Ticket` of `join.proto`.
///
/// @param name of the network
/// @param network the hash of its genesis document
/// @param tip the last charter that its issuer knew
/// @param id what makes it one of the issuer's
/// @param issuer the node that it is shown to, by whom it is signed
/// @param terms the certificate that it is good for, whose name the joining node chooses
/// @param relayPass what the issuer's relays accept in place of the ticket; empty if the issuer has no relay
public record Ticket(
        String name,
        Hash network,
        Pin tip,
        String id,
        PeerId issuer,
        List<Multiaddr> addresses,
        Instant expires,
        CertificateTerms terms,
        byte[] relayPass) {
    static final int MAX_ADDRESSES = 16;

    /// With further addresses of its issuer.
    Ticket at(List<Multiaddr> more) {
        List<Multiaddr> all =
                Stream.concat(addresses.stream(), more.stream()).distinct().toList();
        return new Ticket(name, network, tip, id, issuer, all, expires, terms, relayPass);
    }

    byte[] toBytes() {
        var out = new ProtoWriter()
                .text(1, name)
                .bytes(2, network.bytes())
                .varint(3, tip.version())
                .bytes(4, tip.charter().bytes())
                .text(5, id)
                .varint(6, expires.toEpochMilli());
        addresses.forEach(address -> out.text(7, address.toString()));
        out.message(8, terms.write());
        return (relayPass.length == 0 ? out : out.bytes(9, relayPass)).toBytes();
    }

    /// @throws IllegalArgumentException if it is none
    static Ticket parse(byte[] payload, PeerId issuer) {
        var in = new ProtoReader(payload);
        String name = "";
        byte[] network = {};
        int version = 0;
        byte[] charter = {};
        String id = "";
        long expires = 0;
        List<Multiaddr> addresses = new ArrayList<>();
        CertificateTerms terms = CertificateTerms.NONE;
        byte[] relayPass = {};
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> name = in.utf8();
                case 2 -> network = in.bytes();
                case 3 -> version = Fields.number(in);
                case 4 -> charter = in.bytes();
                case 5 -> id = in.utf8();
                case 6 -> expires = Fields.time(in);
                case 7 -> {
                    if (addresses.size() < MAX_ADDRESSES) {
                        addresses.add(Multiaddr.parse(in.utf8()));
                    }
                }
                case 8 -> terms = CertificateTerms.read(in.message());
                case 9 -> relayPass = in.bytes();
                default -> {}
            }
        }
        if (!MemberNames.isPrintable(name)) {
            throw new IllegalArgumentException("its network name is not printable");
        }
        return new Ticket(
                name,
                Hash.of(network),
                new Pin(version, Hash.of(charter)),
                id,
                issuer,
                addresses,
                Instant.ofEpochMilli(expires),
                terms,
                relayPass);
    }
}
