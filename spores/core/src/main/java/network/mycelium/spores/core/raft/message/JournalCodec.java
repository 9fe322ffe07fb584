package network.mycelium.spores.core.raft.message;

import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import network.mycelium.spores.core.raft.log.Entry;
import network.mycelium.spores.core.raft.log.JournalRecord;
import network.mycelium.spores.core.raft.log.JournalRecord.Ballot;
import network.mycelium.spores.core.raft.log.Snapshot;
import network.mycelium.spores.core.raft.membership.Configuration;
import network.mycelium.spores.core.wire.Fields;
import network.mycelium.wire.ProtoWriter;

/// The journal as bytes: `raft.proto`. A snapshot takes several records, so that none is too large for a log.
public final class JournalCodec {
    private static final int PART = 1 << 20;

    private JournalCodec() {}

    /// The records of a log for one of the journal, in their order.
    public static List<byte[]> encode(JournalRecord record) {
        return switch (record) {
            case Entry entry ->
                List.of(new ProtoWriter().message(1, MessageCodec.entry(entry)).toBytes());
            case Ballot ballot ->
                List.of(new ProtoWriter()
                        .message(
                                2,
                                MessageCodec.numbers(ballot.term())
                                        .text(2, ballot.vote())
                                        .varint(3, ballot.commit()))
                        .toBytes());
            case Snapshot snapshot -> {
                List<byte[]> records = new ArrayList<>();
                ProtoWriter head = MessageCodec.numbers(snapshot.index(), snapshot.term(), snapshot.data().length);
                records.add(new ProtoWriter()
                        .message(3, head.bytes(4, snapshot.configuration().encode()))
                        .toBytes());
                for (int at = 0; at < snapshot.data().length; at += PART) {
                    int end = Math.min(at + PART, snapshot.data().length);
                    records.add(new ProtoWriter()
                            .bytes(4, Arrays.copyOfRange(snapshot.data(), at, end))
                            .toBytes());
                }
                yield records;
            }
        };
    }

    /// The journal in the records of a log. A snapshot that was not written to its end is left out: what it would
    /// have replaced is still there.
    ///
    /// @throws IllegalArgumentException if one is no record of a journal
    public static List<JournalRecord> decode(Iterable<byte[]> log) {
        List<JournalRecord> journal = new ArrayList<>();
        Fields head = null;
        var data = new ByteArrayOutputStream();
        for (byte[] bytes : log) {
            var record = new Fields(bytes);
            if (record.has(4)) {
                data.writeBytes(record.bytes(4));
            } else {
                head = null;
                data.reset();
                if (record.has(1)) {
                    journal.add(MessageCodec.entry(record.bytes(1)));
                } else if (record.has(2)) {
                    var ballot = new Fields(record.bytes(2));
                    journal.add(new Ballot(ballot.number(1), ballot.text(2), ballot.number(3)));
                } else if (record.has(3)) {
                    head = new Fields(record.bytes(3));
                } else {
                    throw new IllegalArgumentException("a record of " + bytes.length + " bytes is of no known kind");
                }
            }
            if (head != null && data.size() == head.number(3)) {
                journal.add(new Snapshot(
                        head.number(1), head.number(2), Configuration.decode(head.bytes(4)), data.toByteArray()));
                head = null;
            }
        }
        return journal;
    }
}
