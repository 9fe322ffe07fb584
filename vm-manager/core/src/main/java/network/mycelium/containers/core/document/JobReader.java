package network.mycelium.containers.core.document;

import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import network.mycelium.containers.core.Dependency;
import network.mycelium.containers.core.Dependency.Condition;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.Job;
import network.mycelium.containers.core.Volume;
import network.mycelium.support.json.Fields;

/// Reads the fields `job` and `dependsOn`.
final class JobReader {
    private static final int MOST_COMPLETIONS = 1000;
    private static final int MOST_PARALLEL = 100;
    private static final int MOST_RETRIES = 100;
    private static final long LONGEST_SECONDS = 366L * 86_400;
    private static final Pattern INSTANCE = Pattern.compile("[a-z0-9-]{1,63}(\\.[a-z0-9-]{1,63})?");

    private JobReader() {}

    static Optional<Job> job(Fields document) {
        if (!document.has("job")) {
            return Optional.empty();
        }
        Fields fields = document.object("job");
        int parallelism = fields.number("parallelism", 1, 1, MOST_PARALLEL);
        var job = new Job(
                fields.number("completions", parallelism, 1, MOST_COMPLETIONS),
                parallelism,
                fields.number("retries", 0, 0, MOST_RETRIES),
                fields.whole("deadlineSeconds", 0, 0, LONGEST_SECONDS),
                fields.text("schedule", "").strip(),
                zone(fields));
        if (fields.has("timeZone") && !job.isScheduled()) {
            throw fields.fault("timeZone", "this requires a schedule");
        }
        fields.done();
        refuseOthers(document, job);
        return Optional.of(job);
    }

    private static ZoneId zone(Fields fields) {
        String zone = fields.text("timeZone", "UTC");
        try {
            return ZoneId.of(zone);
        } catch (DateTimeException _) {
            throw fields.fault(
                    "timeZone", "\"%s\" is not a time zone, such as Europe/Berlin".formatted(Fields.shown(zone)));
        }
    }

    private static void refuseOthers(Fields document, Job job) {
        if (!PortReader.all(document).isEmpty()) {
            throw document.fault("ports", "a job has no service, so it cannot have ports");
        }
        if (job.width() > 1
                && FileReader.volumes(document).stream().anyMatch(each -> each.kind() == Volume.Kind.LOCAL)) {
            throw document.fault("volumes", "a job with a local volume requires a parallelism of 1");
        }
        if (document.has("restart") && !document.isText("restart", "never")) {
            throw document.fault("restart", "a job does not restart: set job.retries instead");
        }
        if (document.isText("replicas", "all") || document.whole("replicas", 1, 0, Integer.MAX_VALUE) > 1) {
            throw document.fault("replicas", "a job takes 1, or 0 to suspend it: set job.parallelism instead");
        }
        if (document.truth("stateful", false)) {
            throw document.fault("stateful", "a job cannot be stateful");
        }
    }

    /// A name without a namespace is in the deployment's own.
    static List<Dependency> dependencies(Fields document, String name, String namespace) {
        Fields conditions = document.object("dependsOn");
        List<Dependency> all = new ArrayList<>();
        for (String target : document.names("dependsOn", DeploymentReader.MOST_ITEMS)) {
            if (!INSTANCE.matcher(target).matches()) {
                throw document.fault(
                        "dependsOn", Fields.shown(target) + " is not a deployment: expected NAME or NAME.NAMESPACE");
            }
            int dot = target.indexOf('.');
            String instance = dot < 0
                    ? Deployment.instance(target, namespace)
                    : Deployment.instance(target.substring(0, dot), target.substring(dot + 1));
            if (instance.equals(Deployment.instance(name, namespace))) {
                throw conditions.fault(target, "a deployment cannot depend on itself");
            }
            all.add(new Dependency(instance, conditions.choice(target, Condition.STARTED)));
        }
        return List.copyOf(all);
    }
}
