package network.mycelium.containers.provider.job;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.runtime.supervise.Folders;
import network.mycelium.files.AtomicFiles;

/// This node's own copies of the records of its jobs. The leader of the Raft store can lose a record, or
/// put an old one back, and that must not run a job again. Thread-safe.
record RecordCopies(Path directory) {
    private static final Logger LOG = System.getLogger(RecordCopies.class.getName());

    /// [JobRecord#EMPTY] if there is none, or it is damaged.
    JobRecord read(Deployment job) {
        Path file = directory.resolve(JobLogs.prefix(job));
        try {
            return Files.exists(file) ? JobCodec.read(Files.readAllBytes(file)) : JobRecord.EMPTY;
        } catch (IOException | IllegalArgumentException e) {
            LOG.log(Level.WARNING, "{0} is ignored: {1}", file, e.getMessage());
            return JobRecord.EMPTY;
        }
    }

    /// A full disk does not stop the job.
    void write(Deployment job, JobRecord copy) {
        try {
            AtomicFiles.writePrivate(
                    Files.createDirectories(directory).resolve(JobLogs.prefix(job)), JobCodec.write(copy));
        } catch (IOException e) {
            LOG.log(Level.WARNING, "The record of {0} was not copied: {1}", job.instance(), e.getMessage());
        }
    }

    /// Deletes the copies of all other jobs.
    void retain(Collection<Deployment> jobs) throws IOException {
        List<String> names = jobs.stream().map(JobLogs::prefix).toList();
        for (Path file : Folders.within(directory)) {
            if (!names.contains(file.getFileName().toString())) {
                Files.deleteIfExists(file);
            }
        }
    }
}
