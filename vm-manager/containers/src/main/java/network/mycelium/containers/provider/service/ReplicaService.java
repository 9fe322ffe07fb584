package network.mycelium.containers.provider.service;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.mycelium.component.Director;
import network.mycelium.containers.ReplicaHandle;
import network.mycelium.containers.Replicas;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.provider.deploy.ReplicaLocator;
import network.mycelium.containers.provider.directive.Directed;
import network.mycelium.containers.provider.job.JobRuns;
import network.mycelium.containers.provider.remote.Reach;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// Reaches replicas by the protocol of `container exec` and `logs`, so their nodes check access in the same way.
@Component
public final class ReplicaService implements Replicas {
    private static final Pattern ATTEMPT = Pattern.compile("([^/]+)/attempt-(\\d{1,18})((?:\\+.+)?)");

    private final Director director;
    private final JobRuns jobs;
    private final ReplicaLocator locator;
    private final Reach reach;

    @Activate
    public ReplicaService(
            @Reference ReplicaLocator locator,
            @Reference Reach reach,
            @Reference Director director,
            @Reference JobRuns jobs) {
        this.director = director;
        this.jobs = jobs;
        this.locator = locator;
        this.reach = reach;
    }

    @Override
    public List<ReplicaHandle> find(String selector) {
        Matcher attempt = ATTEMPT.matcher(selector);
        if (attempt.matches()) {
            return Directed.named(director, attempt.group(1))
                    .map(job -> attempt(job, Long.parseLong(attempt.group(2)), attempt.group(3)))
                    .orElse(List.of());
        }
        return locator.now(selector).orElse(List.of()).stream()
                .<ReplicaHandle>map(place -> new RemoteReplica(place.name(), place.node(), place.container(), reach))
                .toList();
    }

    /// @param companion `+NAME`, or empty
    private List<ReplicaHandle> attempt(Deployment job, long id, String companion) {
        try {
            return jobs.runs(job).stream()
                    .flatMap(run -> run.attempts().stream())
                    .filter(attempt -> attempt.id() == id)
                    .<ReplicaHandle>map(attempt -> new RemoteReplica(
                            "attempt-" + id, attempt.node(), JobRuns.containerName(job, id) + companion, reach))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e.getMessage(), e);
        }
    }
}
