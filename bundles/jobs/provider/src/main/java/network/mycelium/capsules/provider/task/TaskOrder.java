package network.mycelium.capsules.provider.task;

import com.google.protobuf.ByteString;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import network.mycelium.capsules.Capsule;
import network.mycelium.capsules.JobBody;
import network.mycelium.capsules.core.job.TaskSpec;
import network.mycelium.ipfs.ContentStore;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.libp2p.multiformats.Multihash;

/// What a submitter asks of a runner.
///
/// @param parents the results whose outputs the task reads
/// @param grant the market request in whose grant the task runs; empty if the submitter has reserved its own capacity
/// @param sealed whether the runner publishes nothing until it is asked to reveal
/// @param item possibly the content of the task's item. It is used only if it matches the item's CID
/// @param possession what the submitter sent as [Guests#possession], if it is a guest on another node
public record TaskOrder(
        Capsule job,
        TaskSpec task,
        List<Cid> parents,
        Optional<String> grant,
        boolean sealed,
        ByteString item,
        Optional<ByteString> possession) {

    /// The content of a task's item if it is small and on this node; otherwise empty.
    public static ByteString smallItem(ContentStore content, TaskSpec task) throws IOException {
        Cid item = task.action().inputs().get(JobBody.ITEM);
        boolean isBlock = item != null && item.codec() == Multicodec.RAW.code() && content.has(item);
        byte[] block = isBlock ? content.block(item) : new byte[0];
        return block.length <= JobWire.CHUNK_BYTES ? ByteString.copyFrom(block) : ByteString.EMPTY;
    }

    /// Whether [#item] is the content of a CID.
    boolean carries(Cid input) {
        return input.equals(Cid.of(Multicodec.RAW, Multihash.digest(Multicodec.SHA2_256, item.toByteArray())));
    }
}
