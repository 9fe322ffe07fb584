package network.mycelium.capsules.provider.job;

import com.google.protobuf.ByteString;
import java.util.Optional;
import network.mycelium.capsules.Outcome;
import network.mycelium.capsules.core.format.BodyCodec;
import network.mycelium.capsules.core.job.wire.QueueRecord;
import network.mycelium.capsules.job.JobState;
import network.mycelium.capsules.job.TaskStatus;
import network.mycelium.capsules.provider.task.JobWire;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;

/// A task in its final state.
///
/// @param action the id of its action
record EndedTask(Cid action, TaskStatus status) {

    QueueRecord toRecord(Cid job) {
        var record = QueueRecord.newBuilder()
                .setType(QueueRecord.Type.TASK_ENDED)
                .setJob(JobWire.bytes(job))
                .setTask(status.name())
                .setAction(JobWire.bytes(action))
                .setCache(status.cached())
                .addAllResults(JobWire.bytes(status.results()))
                .addAllDissent(JobWire.bytes(status.dissent()))
                .setReason(status.reason());
        status.runners().forEach(signer -> record.addSigners(ByteString.copyFrom(signer.bytes())));
        status.outcome().ifPresent(outcome -> record.setOutcome(ByteString.copyFrom(BodyCodec.encode(outcome))));
        return record.build();
    }

    static EndedTask of(QueueRecord record) {
        Optional<Outcome> outcome = Optional.of(record.getOutcome())
                .filter(bytes -> !bytes.isEmpty())
                .map(bytes -> BodyCodec.decodeOutcome(bytes.toByteArray()));
        var status = new TaskStatus(
                record.getTask(),
                outcome.filter(Outcome::succeeded).isPresent() ? JobState.SUCCEEDED : JobState.FAILED,
                record.getSignersList().stream()
                        .map(bytes -> PeerId.parse(bytes.toByteArray()))
                        .toList(),
                outcome,
                JobWire.cids(record.getResultsList()),
                JobWire.cids(record.getDissentList()),
                record.getCache(),
                record.getReason());
        return new EndedTask(JobWire.cid(record.getAction()), status);
    }
}
