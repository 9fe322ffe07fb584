package network.mycelium.capsules.core.job;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.Map;
import network.mycelium.capsules.Outcome;
import network.mycelium.capsules.core.format.BodyCodec;
import network.mycelium.capsules.core.format.CapsuleCodec;
import network.mycelium.capsules.core.format.TestCapsules;
import network.mycelium.capsules.core.job.wire.JobReply;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.schemas.Schema;
import network.mycelium.schemas.VectorPage;
import org.junit.jupiter.api.Test;

class JobMessagesTest {
    @Test
    void the_page_has_the_bytes_of_a_commitment() throws IOException {
        PeerId runner = TestCapsules.signer(2).self();
        Cid job = TestCapsules.sign(1, TestCapsules.job(TestCapsules.ACTION)).id();
        Cid action = CapsuleCodec.idOf(TestCapsules.ACTION);
        Outcome outcome = SimulatedRunners.TRUE;
        byte[] digest = Commitment.of(new byte[Commitment.SALT_BYTES], runner, job, action, outcome)
                .hash()
                .digest();
        JobReply reply = JobReply.newBuilder()
                .setType(JobReply.Type.COMMITMENT)
                .setData(ByteString.copyFrom(digest))
                .build();
        VectorPage.check(
                "job.md",
                Map.of(
                        "runner",
                        runner.bytes(),
                        "job",
                        job.bytes(),
                        "action",
                        action.bytes(),
                        "outcome",
                        BodyCodec.encode(outcome),
                        "commitment",
                        digest,
                        "reply",
                        reply.toByteArray()));
    }

    @Test
    void the_schema_follows_the_conventions() {
        assertThat(Schema.of("mycelium/capsules/v1/job.proto").objections()).isEmpty();
    }
}
