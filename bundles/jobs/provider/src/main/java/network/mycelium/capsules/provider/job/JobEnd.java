package network.mycelium.capsules.provider.job;

import com.google.protobuf.ByteString;
import java.time.Instant;
import java.util.Optional;
import network.mycelium.capsules.core.job.wire.QueueRecord;
import network.mycelium.capsules.job.JobState;
import network.mycelium.capsules.provider.task.JobWire;
import network.mycelium.libp2p.multiformats.Cid;

/// How a job ended.
record JobEnd(boolean cancelled, Instant time, int tasks, int exitCode, Optional<Cid> output, String reason) {

    JobState state() {
        return cancelled ? JobState.CANCELLED : exitCode == 0 ? JobState.SUCCEEDED : JobState.FAILED;
    }

    QueueRecord toRecord(Cid job) {
        return QueueRecord.newBuilder()
                .setType(cancelled ? QueueRecord.Type.CANCELLED : QueueRecord.Type.ENDED)
                .setJob(JobWire.bytes(job))
                .setTime(time.toEpochMilli())
                .setTasks(tasks)
                .setExitCode(exitCode)
                .setOutput(output.map(JobWire::bytes).orElse(ByteString.EMPTY))
                .setReason(reason)
                .build();
    }

    static JobEnd of(QueueRecord record) {
        return new JobEnd(
                record.getType() == QueueRecord.Type.CANCELLED,
                Instant.ofEpochMilli(record.getTime()),
                record.getTasks(),
                record.getExitCode(),
                Optional.of(record.getOutput())
                        .filter(bytes -> !bytes.isEmpty())
                        .map(JobWire::cid),
                record.getReason());
    }
}
