package network.mycelium.bft.core.message;

import static network.mycelium.bft.core.message.VoteCodec.present;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.StreamSupport;
import network.mycelium.bft.core.chain.Block;
import network.mycelium.bft.core.chain.Snapshot;
import network.mycelium.bft.core.message.JournalRecord.Begun;
import network.mycelium.bft.core.message.JournalRecord.Promised;
import network.mycelium.bft.core.message.JournalRecord.Proven;
import network.mycelium.bft.core.message.JournalRecord.Received;
import network.mycelium.bft.core.message.JournalRecord.Saved;
import network.mycelium.bft.core.vote.Certificate;
import network.mycelium.identity.core.wire.Fields;
import network.mycelium.identity.core.wire.Hash;
import network.mycelium.wire.ProtoReader;
import network.mycelium.wire.ProtoWriter;

/// The journal as records of a log: `simplex.proto`. A snapshot takes several, since a record of a log has a
/// bound.
public final class JournalCodec {
    /// Bytes of a snapshot in one record.
    static final int PART = 1 << 20;

    private JournalCodec() {}

    public static List<byte[]> encode(JournalRecord record) {
        return switch (record) {
            case Promised r ->
                List.of(new ProtoWriter().message(1, VoteCodec.vote(r.vote())).toBytes());
            case Received r ->
                List.of(new ProtoWriter().message(2, VoteCodec.block(r.block())).toBytes());
            case Proven r ->
                List.of(new ProtoWriter()
                        .message(3, VoteCodec.certificate(r.certificate()))
                        .toBytes());
            case Saved r -> snapshot(r.snapshot());
            case Begun r -> {
                ProtoWriter begun = new ProtoWriter().bytes(1, r.epoch().bytes());
                Fields.put(begun, 2, r.votes());
                yield List.of(new ProtoWriter().message(6, begun).toBytes());
            }
        };
    }

    private static List<byte[]> snapshot(Snapshot snapshot) {
        byte[] state = snapshot.state();
        ProtoWriter head = new ProtoWriter().message(1, VoteCodec.block(snapshot.block()));
        snapshot.finalization().ifPresent(certificate -> head.message(2, VoteCodec.certificate(certificate)));
        Fields.put(head, 3, state.length);
        List<byte[]> records = new ArrayList<>();
        records.add(new ProtoWriter().message(4, head).toBytes());
        for (int at = 0; at < state.length; at += PART) {
            byte[] part = Arrays.copyOfRange(state, at, Math.min(state.length, at + PART));
            records.add(new ProtoWriter().bytes(5, part).toBytes());
        }
        return records;
    }

    /// The journal in the records of a log, read record by record whenever it is gone through. A snapshot without its
    /// end is left out: what it would have replaced is still there.
    ///
    /// @return whose iterators throw [IllegalArgumentException] at what is no record of a journal
    public static Iterable<JournalRecord> decode(Iterable<byte[]> log) {
        return () -> {
            var reader = new Reader();
            return StreamSupport.stream(log.spliterator(), false)
                    .flatMap(record -> reader.read(record).stream())
                    .iterator();
        };
    }

    /// Puts a snapshot together again.
    private static final class Reader {
        private final ByteArrayOutputStream state = new ByteArrayOutputStream();
        private Head head;

        /// @return nothing for a snapshot that has not ended
        Optional<JournalRecord> read(byte[] bytes) {
            var in = new ProtoReader(bytes);
            int kind = in.next();
            if (kind == 5) {
                state.writeBytes(in.bytes());
            } else {
                state.reset();
                head = kind == 4 ? Head.read(in.message()) : null;
            }
            return switch (kind) {
                case 1 -> Optional.of(new Promised(VoteCodec.vote(in.message())));
                case 2 -> Optional.of(new Received(VoteCodec.block(in.message())));
                case 3 -> Optional.of(new Proven(VoteCodec.certificate(in.message())));
                case 4, 5 -> snapshot();
                case 6 -> Optional.of(begun(in.message()));
                default ->
                    throw new IllegalArgumentException("a record of " + bytes.length + " bytes is of no known kind");
            };
        }

        private Optional<JournalRecord> snapshot() {
            if (head == null || state.size() != head.size()) {
                return Optional.empty();
            }
            var snapshot = new Snapshot(head.block(), Optional.ofNullable(head.finalization()), state.toByteArray());
            head = null;
            return Optional.of(new Saved(snapshot));
        }
    }

    private static Begun begun(ProtoReader in) {
        Hash epoch = null;
        boolean votes = false;
        for (int field; (field = in.next()) != 0; ) {
            switch (field) {
                case 1 -> epoch = Hash.of(in.bytes());
                case 2 -> votes = Fields.flag(in);
                default -> {}
            }
        }
        return new Begun(present(epoch, "begun", "epoch"), votes);
    }

    private record Head(Block block, Certificate finalization, int size) {
        static Head read(ProtoReader in) {
            Block block = null;
            Certificate finalization = null;
            int size = 0;
            for (int field; (field = in.next()) != 0; ) {
                switch (field) {
                    case 1 -> block = VoteCodec.block(in.message());
                    case 2 -> finalization = VoteCodec.certificate(in.message());
                    case 3 -> size = Fields.number(in);
                    default -> {}
                }
            }
            return new Head(present(block, "snapshot", "block"), finalization, size);
        }
    }
}
