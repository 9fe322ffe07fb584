package network.mycelium.capsules.provider.task;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.HexFormat;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import network.mycelium.capsules.Capsule;
import network.mycelium.capsules.JobBody;
import network.mycelium.capsules.core.job.wire.JobReply;
import network.mycelium.capsules.provider.capsule.TestCapsuleNode;
import network.mycelium.wire.Delimited;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class JobWireTest {
    private static JobReply read(byte[] frame) throws IOException {
        return JobWire.readReply(new ByteArrayInputStream(frame));
    }

    private static JobReply.Builder cached(List<ByteString> results) {
        return JobReply.newBuilder().setType(JobReply.Type.CACHED).addAllResults(results);
    }

    private static JobReply transfer(JobReply.Builder reply) throws IOException {
        return read(Delimited.frame(reply.build().toByteArray()));
    }

    @ParameterizedTest
    @CsvSource({"PT0S, PT0S", "PT29M59S, PT29M59S", "PT30M, PT30M", "P30D, PT30M"})
    void a_task_waits_for_as_long_as_it_had_run_and_at_most_thirty_minutes(Duration work, Duration grace) {
        assertThat(JobWire.grace(work)).isEqualTo(grace);
    }

    @Test
    void a_message_has_at_most_one_mebibyte() throws Exception {
        // The type takes two bytes, and the tag and length of the data take four.
        var reply = JobReply.newBuilder()
                .setType(JobReply.Type.STDOUT)
                .setData(ByteString.copyFrom(new byte[(1 << 20) - 6]));
        assertThat(transfer(reply).getSerializedSize()).isEqualTo(1 << 20);

        reply.setData(reply.getData().concat(ByteString.copyFromUtf8("x")));
        assertThatThrownBy(() -> transfer(reply))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("limit");
    }

    @Test
    void a_list_has_at_most_1024_entries() throws Exception {
        assertThat(transfer(cached(Collections.nCopies(1024, ByteString.EMPTY))).getResultsCount())
                .isEqualTo(1024);
        assertThatThrownBy(() -> transfer(cached(Collections.nCopies(1025, ByteString.EMPTY))))
                .isInstanceOf(IOException.class);
    }

    /// Nothing, a truncated frame, a truncated field, and a field with the number 0.
    @ParameterizedTest
    @ValueSource(strings = {"", "050803", "03120561", "020001"})
    void a_malformed_reply_fails_as_a_broken_stream_does(String frame) {
        assertThatThrownBy(() -> read(HexFormat.of().parseHex(frame))).isInstanceOf(IOException.class);
    }

    @ParameterizedTest
    @CsvSource({"1, 1025", "700, 1025", "262143, 5", "262144, 5"})
    void capsules_of_any_size_are_split_into_valid_messages_and_none_is_lost(int bytes, int count) throws Exception {
        var header = new Capsule.Header("", Instant.EPOCH, List.of(), Optional.empty());
        JobBody body = JobBody.builder(TestContent.image("alpine")).build();
        var capsule =
                new Capsule(TestContent.cid("id"), TestCapsuleNode.key("oak").self(), header, body, new byte[bytes]);
        int received = 0;
        for (Iterator<Capsule> all = Collections.nCopies(count, capsule).iterator(); all.hasNext(); ) {
            int results = transfer(cached(JobWire.fitting(all))).getResultsCount();
            assertThat(results).isPositive();
            received += results;
        }
        assertThat(received).isEqualTo(count);
    }
}
