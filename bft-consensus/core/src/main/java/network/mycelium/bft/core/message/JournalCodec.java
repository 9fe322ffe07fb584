package network.mycelium.bft.core.message;

import static network.mycelium.bft.core.message.VoteCodec.block;
import static network.mycelium.bft.core.message.VoteCodec.certificate;
import static network.mycelium.bft.core.message.VoteCodec.hash;
import static network.mycelium.bft.core.message.VoteCodec.toWire;
import static network.mycelium.bft.core.message.VoteCodec.vote;
import static network.mycelium.support.protobuf.ProtoValues.nonNegative;

import com.google.protobuf.ByteString;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.StreamSupport;
import network.mycelium.bft.core.chain.Snapshot;
import network.mycelium.bft.core.message.JournalRecord.Begun;
import network.mycelium.bft.core.message.JournalRecord.Promised;
import network.mycelium.bft.core.message.JournalRecord.Proven;
import network.mycelium.bft.core.message.JournalRecord.Received;
import network.mycelium.bft.core.message.JournalRecord.Saved;
import network.mycelium.bft.core.proto.Wire;
import network.mycelium.bft.core.vote.Certificate;
import network.mycelium.support.protobuf.StrictParser;

/// The journal as records of a log: `simplex.proto`. A snapshot takes several, since a record of a log has a
/// bound.
public final class JournalCodec {
    /// Bytes of a snapshot in one record.
    static final int PART = 1 << 20;

    private static final StrictParser<Wire.JournalRecord> PARSER =
            new StrictParser<>(Wire.JournalRecord.getDescriptor(), Wire.JournalRecord.parser());

    private JournalCodec() {}

    public static List<byte[]> encode(JournalRecord record) {
        var out = Wire.JournalRecord.newBuilder();
        byte[] state = {};
        switch (record) {
            case Promised r -> out.setPromised(toWire(r.vote()));
            case Received r -> out.setReceived(toWire(r.block()));
            case Proven r -> out.setProven(toWire(r.certificate()));
            case Begun r -> out.getBegunBuilder().setEpoch(toWire(r.epoch())).setVotes(r.votes());
            case Saved(Snapshot snapshot) -> {
                state = snapshot.state();
                var head =
                        out.getSavedBuilder().setBlock(toWire(snapshot.block())).setSize(state.length);
                snapshot.finalization().ifPresent(certificate -> head.setFinalization(toWire(certificate)));
            }
        }
        List<byte[]> records = new ArrayList<>();
        records.add(out.build().toByteArray());
        for (int at = 0; at < state.length; at += PART) {
            ByteString part = ByteString.copyFrom(state, at, Math.min(PART, state.length - at));
            records.add(Wire.JournalRecord.newBuilder().setState(part).build().toByteArray());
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
        private Wire.Snapshot head;

        /// @return nothing for a snapshot that has not ended
        Optional<JournalRecord> read(byte[] bytes) {
            Wire.JournalRecord in = PARSER.parse(bytes);
            if (in.hasState()) {
                state.writeBytes(in.getState().toByteArray());
            } else {
                state.reset();
                head = in.hasSaved() ? in.getSaved() : null;
            }
            return switch (in.getContentCase()) {
                case PROMISED -> Optional.of(new Promised(vote(in.getPromised())));
                case RECEIVED -> Optional.of(new Received(block(in.getReceived())));
                case PROVEN -> Optional.of(new Proven(certificate(in.getProven())));
                case SAVED, STATE -> snapshot();
                case BEGUN ->
                    Optional.of(new Begun(
                            hash("epoch", in.getBegun().getEpoch()),
                            in.getBegun().getVotes()));
                case CONTENT_NOT_SET ->
                    throw new IllegalArgumentException("a record of " + bytes.length + " bytes is of no known kind");
            };
        }

        private Optional<JournalRecord> snapshot() {
            if (head == null || state.size() != nonNegative("size", head.getSize())) {
                return Optional.empty();
            }
            Optional<Certificate> finalization =
                    head.hasFinalization() ? Optional.of(certificate(head.getFinalization())) : Optional.empty();
            var snapshot = new Snapshot(block(head.getBlock()), finalization, state.toByteArray());
            head = null;
            return Optional.of(new Saved(snapshot));
        }
    }
}
