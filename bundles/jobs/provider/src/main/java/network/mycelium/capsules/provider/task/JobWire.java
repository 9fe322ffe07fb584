package network.mycelium.capsules.provider.task;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import network.mycelium.capsules.Capsule;
import network.mycelium.capsules.core.job.wire.JobMessage;
import network.mycelium.capsules.core.job.wire.JobReply;
import network.mycelium.libp2p.Stream;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.support.protobuf.StrictParser;
import network.mycelium.wire.Delimited;

/// The framing and the limits of `/mycelium/job/1`, which `job.proto` describes.
public final class JobWire {
    public static final String PROTOCOL = "/mycelium/job/1";
    /// The reason of a `FAILED` that does not count against the runner. Runners of all releases send this text.
    public static final String PREEMPTED = "Its grant ended, or its component stopped.";

    public static final int CHUNK_BYTES = 32 << 10;
    public static final int MAX_LIST = 1024;

    /// The size of the capsules in one message.
    static final int CAPSULE_BYTES = 768 << 10;

    public static final Duration TIMEOUT = Duration.ofSeconds(30);

    public static final Duration HEARTBEAT = Duration.ofSeconds(1);
    public static final int ATTEMPT_BYTES = 16;

    private static final Duration MAX_GRACE = Duration.ofMinutes(30);

    private static final int MAX_MESSAGE = 1 << 20;
    private static final StrictParser<JobMessage> MESSAGES = new StrictParser<>(
                    JobMessage.getDescriptor(), JobMessage.parser())
            .limit(JobMessage.getDescriptor(), "ids", MAX_LIST)
            .limit(JobMessage.getDescriptor(), "results", MAX_LIST);
    private static final StrictParser<JobReply> REPLIES = new StrictParser<>(
                    JobReply.getDescriptor(), JobReply.parser())
            .limit(JobReply.getDescriptor(), "results", MAX_LIST);

    private JobWire() {}

    /// How long a task waits for the other side: as long as its work has taken, which a restart would cost.
    public static Duration grace(Duration work) {
        return work.compareTo(MAX_GRACE) < 0 ? work : MAX_GRACE;
    }

    public static void write(Stream stream, Message.Builder message) throws IOException {
        Delimited.write(stream, message.build().toByteArray());
    }

    public static JobMessage readMessage(Stream stream) throws IOException {
        return read(stream.input(), MESSAGES);
    }

    public static JobReply readReply(Stream stream) throws IOException {
        return readReply(stream.input());
    }

    public static JobReply readReply(InputStream in) throws IOException {
        return read(in, REPLIES);
    }

    private static <M extends Message> M read(InputStream in, StrictParser<M> parser) throws IOException {
        try {
            return parser.parse(Delimited.read(in, MAX_MESSAGE));
        } catch (IllegalArgumentException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    public static ByteString bytes(Cid cid) {
        return ByteString.copyFrom(cid.bytes());
    }

    public static List<ByteString> bytes(List<Cid> cids) {
        return cids.stream().map(JobWire::bytes).toList();
    }

    public static Cid cid(ByteString bytes) {
        return Cid.parse(bytes.toByteArray());
    }

    public static List<Cid> cids(List<ByteString> bytes) {
        return bytes.stream().map(JobWire::cid).toList();
    }

    /// Encodes as many of the first capsules as fit into one message.
    public static List<ByteString> fitting(Iterator<Capsule> capsules) {
        List<ByteString> encoded = new ArrayList<>();
        for (int bytes = 0;
                capsules.hasNext() && encoded.size() < MAX_LIST && bytes < CAPSULE_BYTES - Capsule.MAX_BYTES; ) {
            encoded.add(ByteString.copyFrom(capsules.next().encoded()));
            bytes += encoded.getLast().size();
        }
        return encoded;
    }
}
