package network.mycelium.kubernetes.core.workload.status;

import static network.mycelium.kubernetes.core.object.JsonObject.object;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.mycelium.containers.JobRunStatus;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.Metadata;
import network.mycelium.kubernetes.core.schema.ObjectRules;
import network.mycelium.kubernetes.core.workload.Annotations;
import network.mycelium.kubernetes.core.workload.Workload;

/// Derives the status and the Pods of a Job, and the Jobs of a CronJob, from the runs of a native job.
record JobState(DerivedState state, Workload workload, Observation seen) {
    private static final long USUAL_SUCCESSES = 3;

    void deriveJob() {
        derive(
                workload.object(),
                seen.runs().isEmpty()
                        ? Optional.empty()
                        : Optional.of(seen.runs().getLast()),
                workload.object());
    }

    void deriveCronJob() {
        JsonObject before = workload.object().child("status");
        Instant known = before.has("lastScheduleTime") ? Instant.parse(before.text("lastScheduleTime")) : Instant.EPOCH;
        long successes =
                Workload.number(workload.object().child("spec"), "successfulJobsHistoryLimit", USUAL_SUCCESSES);
        long failures = Workload.number(workload.object().child("spec"), "failedJobsHistoryLimit", 1);
        List<JsonObject> active = new ArrayList<>();
        for (JobRunStatus run : seen.runs().reversed()) {
            JsonObject job = job(run);
            JsonObject stored = state.stored(Kind.JOB, workload.key().namespace(), Metadata.name(job));
            boolean isRunning = run.state() == JobRunStatus.State.RUNNING;
            boolean isKept = isRunning || (run.state() == JobRunStatus.State.SUCCEEDED ? successes-- : failures--) > 0;
            // A finished Job that was deleted stays away.
            boolean exists = isRunning || !stored.isEmpty() || run.started().getEpochSecond() > known.getEpochSecond();
            if (isKept && exists && state.put(job)) {
                derive(
                        job,
                        Optional.of(run),
                        Metadata.uid(stored).equals(Metadata.uid(job)) ? stored : JsonObject.EMPTY);
                if (isRunning) {
                    active.add(Metadata.controllerReference(job)
                            .without("controller", "blockOwnerDeletion")
                            .with("namespace", workload.key().namespace()));
                }
            }
        }
        Object lastSuccess = seen.runs().reversed().stream()
                .filter(run -> run.state() == JobRunStatus.State.SUCCEEDED)
                .<Object>flatMap(run -> run.ended().stream())
                .findFirst()
                .orElse(before.get("lastSuccessfulTime"));
        JsonObject status = object(
                "active", active.isEmpty() ? null : active,
                "lastScheduleTime",
                        seen.runs().isEmpty()
                                ? before.get("lastScheduleTime")
                                : seen.runs().getLast().started(),
                "lastSuccessfulTime", lastSuccess);
        state.edit(workload.object(), current -> current.with("status", status));
    }

    /// It keeps the template that it started with.
    private JsonObject job(JobRunStatus run) {
        JsonObject job = DerivedState.owned(Kind.JOB, workload.key().name() + "-" + run.number(), workload.object());
        JsonObject stored = state.stored(Kind.JOB, workload.key().namespace(), Metadata.name(job));
        if (Metadata.uid(stored).equals(Metadata.uid(job))) {
            return stored;
        }
        JsonObject template = workload.object().child("spec", "jobTemplate");
        job = Metadata.with(job, "labels", template.at("metadata", "labels"));
        job = Metadata.with(
                job,
                "annotations",
                Annotations.restored(template, JsonObject.EMPTY).at("metadata", "annotations"));
        job = Metadata.with(Annotations.with(job, Annotations.DERIVED, Annotations.CONTROLLER), "generation", 1);
        return ObjectRules.withDefaults(
                Kind.JOB, Workload.of(job.with("spec", workload.spec())).withJobSelector());
    }

    /// @param stored the Job as it is, or an empty object
    private void derive(JsonObject job, Optional<JobRunStatus> run, JsonObject stored) {
        Workload own = Workload.of(job);
        boolean wasFinished = !stored.isEmpty() && Workload.of(stored).isFinished();
        List<PodState> pods = new ArrayList<>();
        for (JobRunStatus.Attempt attempt : run.map(JobRunStatus::attempts).orElse(List.of())) {
            pods.add(PodState.of(Metadata.name(job) + "-" + attempt.id(), attempt, 0, seen));
        }
        if (pods.isEmpty()
                && !wasFinished
                && own.replicas() > 0
                && run.flatMap(JobRunStatus::ended).isEmpty()) {
            pods.add(PodState.missing(Metadata.name(job) + "-1", seen).unreachable());
        }
        for (PodState pod : pods) {
            // A finished Job's deleted Pods stay away.
            if (!wasFinished
                    || !state.stored(Kind.POD, workload.key().namespace(), pod.name())
                            .isEmpty()) {
                PodObjects.derive(state, pod, job, own.template(), Annotations.CONTROLLER);
            }
        }
        if (!wasFinished) {
            JsonObject status = status(own, run, pods, stored);
            state.edit(job, current -> current.with("status", status));
        }
    }

    private JsonObject status(Workload job, Optional<JobRunStatus> run, List<PodState> pods, JsonObject stored) {
        var conditions = new Conditions(stored, state.now);
        JobRunStatus.State outcome = run.map(JobRunStatus::state).orElse(JobRunStatus.State.RUNNING);
        if (outcome == JobRunStatus.State.SUCCEEDED) {
            String message = "Reached expected number of succeeded pods";
            Stream.of("SuccessCriteriaMet", "Complete")
                    .forEach(type -> conditions.add(type, true, "CompletionsReached", message));
            state.event(job.object(), "Normal", "Completed", "Job completed");
        } else if (outcome != JobRunStatus.State.RUNNING) {
            String message = run.orElseThrow().reason();
            String reason = message.contains("exceeded its deadline") ? "DeadlineExceeded" : "BackoffLimitExceeded";
            Stream.of("FailureTarget", "Failed").forEach(type -> conditions.add(type, true, reason, message));
            state.event(job.object(), "Warning", reason, message);
        } else if (job.spec().isTrue("suspend")) {
            conditions.add("Suspended", true, "JobSuspended", "Job suspended");
        } else {
            conditions.obstacle(seen.obstacle(), "ReplicaFailure");
        }
        return object(
                "conditions", conditions.list(),
                "startTime", run.map(JobRunStatus::started).orElse(null),
                "completionTime",
                        outcome == JobRunStatus.State.SUCCEEDED
                                ? run.flatMap(JobRunStatus::ended).orElse(null)
                                : null,
                "active",
                        DerivedState.count(
                                pods.stream().filter(pod -> !pod.hasEnded()).count()),
                "ready", pods.stream().filter(PodState::ready).count(),
                "succeeded", DerivedState.count(run.map(JobRunStatus::succeeded).orElse(0)),
                "failed", DerivedState.count(run.map(JobRunStatus::failed).orElse(0)));
    }

    /// A Pod that runs to completion shows the last attempt of its job.
    void derivePod() {
        if (workload.isFinished()) {
            return;
        }
        String name = workload.key().name();
        PodState pod = PodState.missing(name, seen).unreachable();
        if (!seen.runs().isEmpty()) {
            JobRunStatus run = seen.runs().getLast();
            if (!run.attempts().isEmpty()) {
                JobRunStatus.Attempt last = run.attempts().getLast();
                pod = PodState.of(name, last, run.failed() - (last.state() == JobRunStatus.State.FAILED ? 1 : 0), seen);
            }
            if (run.ended().isEmpty() && pod.phase() == PodState.Phase.FAILED) {
                pod = pod.retrying();
            } else if (run.ended().isPresent() && !pod.hasEnded()) {
                pod = pod.failed(run.reason());
            }
        }
        PodObjects.update(state, pod, workload.object());
    }
}
