package network.mycelium.kubernetes.core.schema.validation;

import java.time.ZoneId;
import java.util.List;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.LabelSelector;
import network.mycelium.kubernetes.core.object.Metadata;

/// The rules of the kinds that run pods.
final class WorkloadChecks {
    private static final int MAX_CRON_NAME = 52;
    private static final int MAX_INDEXED = 100_000;
    private static final int CRON_FIELDS = 5;

    private WorkloadChecks() {}

    static void deployment(Checked spec) {
        replicated(spec, "deployment", List.of());
        Checked update = spec.at("strategy", "rollingUpdate");
        if (spec.at("strategy", "type").is("Recreate")) {
            update.forbid("may not be specified when strategy `type` is 'Recreate'");
        } else if (update.isSet()) {
            Checked unavailable = update.at("maxUnavailable");
            unavailable.invalidIf(
                    Formats.share(unavailable) == 0 && Formats.share(update.at("maxSurge")) == 0,
                    "may not be 0 when `maxSurge` is 0");
            Formats.atMostAll(unavailable);
        }
        Checked deadline = spec.at("progressDeadlineSeconds");
        deadline.invalidIf(
                deadline.number() <= spec.at("minReadySeconds").number(), "must be greater than minReadySeconds");
    }

    static void statefulSet(Checked spec) {
        replicated(
                spec,
                "statefulset",
                spec.object().children("volumeClaimTemplates").stream()
                        .map(Metadata::name)
                        .toList());
        Checked policy = spec.at("podManagementPolicy");
        policy.invalidIf(!policy.is("OrderedReady") && !policy.is("Parallel"), "must be 'OrderedReady' or 'Parallel'");
        Checked strategy = spec.at("updateStrategy");
        if (strategy.at("type").is("OnDelete")) {
            strategy.present("rollingUpdate")
                    .forEach(update -> update.invalid("only allowed for updateStrategy 'RollingUpdate'"));
        } else {
            strategy.invalidIf(!strategy.at("type").is("RollingUpdate"), "must be 'RollingUpdate' or 'OnDelete'");
        }
    }

    static void daemonSet(Checked spec) {
        replicated(spec, "daemonset", List.of());
        if (spec.at("updateStrategy", "type").is("RollingUpdate")) {
            Checked unavailable = spec.at("updateStrategy", "rollingUpdate", "maxUnavailable");
            Checked surge = spec.at("updateStrategy", "rollingUpdate", "maxSurge");
            Formats.atMostAll(unavailable);
            Formats.atMostAll(surge);
            surge.invalidIf(
                    Formats.share(unavailable) > 0 && Formats.share(surge) > 0,
                    "may not be set when maxUnavailable is non-zero");
            if (Formats.share(unavailable) == 0 && Formats.share(surge) == 0) {
                unavailable.missing("cannot be 0 when maxSurge is 0");
            }
        }
    }

    private static void replicated(Checked spec, String kind, List<String> claims) {
        Checked selector = spec.at("selector");
        selector.invalidIf(selector.is(JsonObject.EMPTY), "empty selector is invalid for " + kind);
        selected(spec);
        PodChecks.template(spec.at("template"), claims);
        Checked pod = spec.at("template", "spec");
        pod.at("restartPolicy").oneOf(List.of("Always"));
        String type = switch (kind) {
            case "deployment" -> "ReplicaSet";
            case "statefulset" -> "StatefulSet";
            default -> "DaemonSet";
        };
        pod.at("activeDeadlineSeconds").forbid("activeDeadlineSeconds in %s is not Supported".formatted(type));
    }

    private static void selected(Checked spec) {
        Checked labels = spec.at("template", "metadata", "labels");
        labels.invalidIf(
                !spec.at("selector").isSet()
                        || !LabelSelector.of(spec.at("selector").object()).matches(labels.object()),
                "`selector` does not match template `labels`");
    }

    static void job(Checked job) {
        Checked spec = job.at("spec");
        spec.at("selector").require("");
        selected(spec);
        String uid = Metadata.uid(job.object());
        if (!spec.at("manualSelector").is(true) && !uid.isEmpty()) {
            spec.at("selector")
                    .invalidIf(
                            !LabelSelector.of(spec.at("selector").object())
                                    .matches(GeneratedFields.jobLabels(job.object())),
                            "`selector` not auto-generated");
        }
    }

    static void jobSpec(Checked spec) {
        PodChecks.template(spec.at("template"), List.of());
        Checked restart = spec.at("template", "spec", "restartPolicy");
        if (restart.is("Always")) {
            restart.missing("valid values: \"OnFailure\", \"Never\"");
        } else if (spec.at("podFailurePolicy").isSet()) {
            restart.invalidIf(!restart.is("Never"), "only \"Never\" is supported when podFailurePolicy is specified");
        }
        if (spec.at("completionMode").is("Indexed")) {
            // The Job of a CronJob gets one completion by default.
            if (spec.at("parallelism").isSet()) {
                spec.at("completions").require("when completion mode is Indexed");
            }
            spec.at("parallelism")
                    .invalidIf(
                            spec.at("parallelism").number() > MAX_INDEXED,
                            "must be less than or equal to 100000 when completion mode is Indexed");
        } else {
            spec.present("backoffLimitPerIndex", "maxFailedIndexes", "successPolicy")
                    .forEach(field -> field.invalid("requires indexed completion mode"));
        }
    }

    static void cronJob(Checked cronJob) {
        Checked name = cronJob.at("metadata", "name");
        name.invalidIf(name.text().length() > MAX_CRON_NAME, "must be no more than 52 characters");
        Checked schedule = cronJob.at("spec", "schedule");
        String text = schedule.text().strip();
        if (text.startsWith("TZ=") || text.startsWith("CRON_TZ=")) {
            schedule.invalid("cannot use TZ or CRON_TZ in schedule, use timeZone field instead");
        } else if (!text.isEmpty() && !text.startsWith("@")) {
            // The network checks the fields themselves when it admits the object.
            String[] fields = text.split("\\s+");
            schedule.invalidIf(
                    fields.length != CRON_FIELDS,
                    "expected exactly 5 fields, found %d: [%s]".formatted(fields.length, String.join(" ", fields)));
        }
        Checked zone = cronJob.at("spec", "timeZone");
        zone.invalidIf(
                zone.isSet() && !ZoneId.getAvailableZoneIds().contains(zone.text()),
                "unknown time zone " + zone.text());
        Checked job = cronJob.at("spec", "jobTemplate", "spec");
        job.at("selector").invalidIf(job.at("selector").isSet(), "`selector` will be auto-generated");
    }

    static void budget(Checked spec) {
        List<Checked> shares = spec.present("minAvailable", "maxUnavailable");
        spec.invalidIf(shares.size() == 2, "minAvailable and maxUnavailable cannot be both set");
        shares.forEach(Formats::atMostAll);
    }
}
