package network.mycelium.identity.provider.compat;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import network.mycelium.identity.core.wire.Fields;
import network.mycelium.identity.provider.membership.MembershipProof;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.Stream;
import network.mycelium.wire.Delimited;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// Request and response of the upgrade protocol: `UpgradeMessage` of `upgrade.proto`.
///
/// @param statements signed statements of format 1
/// @param succession the founder's envelope over the ids of the old and the new network; empty if there is none yet
/// @param items the documents of the new network
record UpgradeMessage(String refused, List<byte[]> statements, byte[] succession, byte[] genesis, List<byte[]> items) {
    static final String PROTOCOL = MembershipProof.UPGRADE_PROTOCOL;
    static final int MAX_REQUEST = 256 << 10;
    static final int MAX_RESPONSE = 32 << 20;
    static final Duration TIMEOUT = Duration.ofSeconds(30);

    static UpgradeMessage refusal(String why) {
        return new UpgradeMessage(why, List.of(), new byte[0], new byte[0], List.of());
    }

    static UpgradeMessage of(List<Format1Statement> statements) {
        return new UpgradeMessage(
                "", statements.stream().map(Format1Statement::toBytes).toList(), new byte[0], new byte[0], List.of());
    }

    UpgradeMessage with(byte[] otherSuccession, byte[] otherGenesis, List<byte[]> otherItems) {
        return new UpgradeMessage("", statements, otherSuccession, otherGenesis, otherItems);
    }

    /// Answers the one request of a stream.
    static void serve(Stream stream, Function<UpgradeMessage, UpgradeMessage> answer) throws IOException {
        stream.timeout(TIMEOUT);
        Delimited.write(stream, answer.apply(read(stream, MAX_REQUEST)).toBytes());
        // The peer closes the stream when it has the response; closing the connection earlier would cut that off.
        stream.input().read();
    }

    /// Sends this request.
    UpgradeMessage send(Connection connection) throws IOException {
        try (Stream stream = connection.open(PROTOCOL)) {
            stream.timeout(TIMEOUT);
            Delimited.write(stream, toBytes());
            return read(stream, MAX_RESPONSE);
        }
    }

    private static UpgradeMessage read(Stream stream, int limit) throws IOException {
        try {
            return parse(Delimited.read(stream.input(), limit));
        } catch (IllegalArgumentException e) {
            throw new IOException("invalid upgrade message: " + e.getMessage(), e);
        }
    }

    byte[] toBytes() {
        var out = new ProtoWriter();
        Fields.put(out, 1, refused);
        statements.forEach(statement -> out.bytes(2, statement));
        Fields.put(out, 3, succession);
        Fields.put(out, 4, genesis);
        items.forEach(item -> out.bytes(5, item));
        return out.toBytes();
    }

    /// @throws IllegalArgumentException if it is none
    static UpgradeMessage parse(byte[] message) {
        var in = new ProtoReader(message);
        String refused = "";
        List<byte[]> statements = new ArrayList<>();
        byte[] succession = {};
        byte[] genesis = {};
        List<byte[]> items = new ArrayList<>();
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> refused = in.utf8();
                case 2 -> statements.add(in.bytes());
                case 3 -> succession = in.bytes();
                case 4 -> genesis = in.bytes();
                case 5 -> items.add(in.bytes());
                default -> {}
            }
        }
        return new UpgradeMessage(refused, statements, succession, genesis, items);
    }
}
