package network.mycelium.spores.core.raft.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import network.mycelium.spores.core.raft.log.Entry;
import network.mycelium.spores.core.raft.log.Entry.Kind;
import network.mycelium.spores.core.raft.log.JournalRecord;
import network.mycelium.spores.core.raft.log.JournalRecord.Ballot;
import network.mycelium.spores.core.raft.log.Snapshot;
import network.mycelium.spores.core.raft.membership.Configuration;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;

class CodecTest {
    private static final Configuration GROUP = Configuration.of("a", "b");
    private static final Entry ENTRY = new Entry(7, 3, Kind.COMMAND, new byte[] {1, 2});
    private static final Entry CHANGE = new Entry(8, 3, Kind.CONFIGURATION, GROUP.encode());

    private static final List<Message> MESSAGES = List.of(
            new Message.VoteRequest(1, 2, 3, true, false),
            new Message.VoteResponse(1, false, true),
            new Message.Heartbeat(1, 2, 3),
            new Message.HeartbeatResponse(1, 2),
            new Message.Append(4, 6, 3, List.of(ENTRY, CHANGE), 5),
            new Message.Append(4, 6, 3, List.of(), 5),
            new Message.AppendResponse(1, true, 3, 4, 5),
            new Message.SnapshotChunk(1, 2, 3, GROUP, 4, 0xffffffffL, 6, new byte[] {7}),
            new Message.SnapshotResponse(1, 2, 3),
            new Message.TimeoutNow(9));

    @Test
    void each_message_comes_back_as_it_was() {
        for (Message message : MESSAGES) {
            assertThat(MessageCodec.decode(MessageCodec.encode(message)))
                    .usingRecursiveComparison()
                    .isEqualTo(message);
        }
    }

    @Test
    void damaged_messages_are_refused_and_nothing_else() {
        long seed = Seeds.first();
        var random = new Random(seed);
        int refused = 0;
        for (int run = 0; run < Seeds.rounds(50_000); run++) {
            byte[] bytes = MessageCodec.encode(MESSAGES.get(run % MESSAGES.size()));
            bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
            try {
                MessageCodec.decode(bytes);
            } catch (IllegalArgumentException e) {
                refused++;
            }
        }
        assertThat(refused).isPositive();
        assertThatThrownBy(() -> MessageCodec.decode(new byte[0])).hasMessageContaining("no known kind");
    }

    private static List<byte[]> log(JournalRecord... records) {
        List<byte[]> log = new ArrayList<>();
        for (JournalRecord record : records) {
            log.addAll(JournalCodec.encode(record));
        }
        return log;
    }

    @Test
    void a_journal_comes_back_with_a_snapshot_of_several_records() {
        var snapshot = new Snapshot(6, 2, GROUP, new byte[(5 << 20) / 2]);
        new Random(1).nextBytes(snapshot.data());
        JournalRecord[] records = {new Ballot(3, "b"), snapshot, ENTRY, Snapshot.first(GROUP), new Ballot(4, "")};
        List<byte[]> log = log(records);
        assertThat(log).hasSize(8);
        // Byte by byte it would take half a minute.
        assertThat(log(JournalCodec.decode(log).toArray(JournalRecord[]::new))).containsExactlyElementsOf(log);
    }

    @Test
    void a_snapshot_without_its_end_is_left_out() {
        List<byte[]> log = log(ENTRY, new Snapshot(7, 3, GROUP, new byte[3 << 20]));
        log.removeLast();
        log.addAll(log(new Ballot(5, "a")));
        assertThat(JournalCodec.decode(log)).usingRecursiveComparison().isEqualTo(List.of(ENTRY, new Ballot(5, "a")));
    }
}
