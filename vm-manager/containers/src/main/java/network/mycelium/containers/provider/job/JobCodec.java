package network.mycelium.containers.provider.job;

import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Base64;
import java.util.BitSet;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import network.mycelium.node.command.Json;
import network.mycelium.node.command.JsonText;
import network.mycelium.support.json.Fields;

/// A [JobRecord] as JSON.
final class JobCodec {
    private static final int FORMAT = 1;
    private static final int MOST = 1000;

    private JobCodec() {}

    static byte[] write(JobRecord job) {
        return Json.write(new TreeMap<>(Map.of(
                        "format", FORMAT,
                        "revision", job.revision(),
                        "schedule", job.schedule(),
                        "marks", job.marks(),
                        "requested", job.requested(),
                        "succeeded", job.succeeded(),
                        "attempts", job.attempts(),
                        "retired", job.retired(),
                        "runs", job.runs().stream().map(JobCodec::fields).toList())))
                .getBytes(StandardCharsets.UTF_8);
    }

    private static Map<String, Object> fields(JobRun run) {
        var done = new BitSet();
        run.done().forEach(done::set);
        Map<String, Object> fields = new TreeMap<>(Map.of(
                "number", run.number(),
                "revision", run.revision(),
                "trigger", run.trigger(),
                "started", run.started().toEpochMilli(),
                "ended", run.ended().toEpochMilli(),
                "status", Fields.word(run.status()),
                "done", Base64.getEncoder().encodeToString(done.toByteArray()),
                "failures", run.failures(),
                "exit", run.exit(),
                "reason", run.reason()));
        fields.put("attempts", run.attempts().stream().map(JobCodec::fields).toList());
        return fields;
    }

    private static Map<String, Object> fields(Attempt attempt) {
        return new TreeMap<>(Map.of(
                "id", attempt.id(),
                "index", attempt.index(),
                "slot", attempt.slot(),
                "node", attempt.node(),
                "beat", attempt.beat(),
                "status", Fields.word(attempt.status()),
                "exit", attempt.exit(),
                "reason", attempt.reason()));
    }

    /// @throws IllegalArgumentException if the value is malformed, or has a later format
    static JobRecord read(byte[] value) {
        if (!(JsonText.parse(new String(value, StandardCharsets.UTF_8)) instanceof Map<?, ?> object)) {
            throw new IllegalArgumentException("expected a JSON object");
        }
        Fields fields = Fields.lenient(object);
        if (count(fields, "format") != FORMAT) {
            throw fields.fault("format", "expected " + FORMAT);
        }
        return new JobRecord(
                count(fields, "revision"),
                fields.text("schedule", ""),
                fields.texts("marks", MOST).stream().map(JobCodec::instant).toList(),
                fields.truth("requested", false),
                count(fields, "succeeded"),
                count(fields, "attempts"),
                fields.truth("retired", false),
                fields.objects("runs", MOST, JobCodec::run));
    }

    private static Instant instant(String text) {
        try {
            return Instant.parse(text);
        } catch (DateTimeParseException e) {
            throw new IllegalArgumentException("marks: " + e.getMessage(), e);
        }
    }

    private static JobRun run(Fields fields) {
        return new JobRun(
                count(fields, "number"),
                count(fields, "revision"),
                fields.text("trigger", ""),
                Instant.ofEpochMilli(count(fields, "started")),
                Instant.ofEpochMilli(count(fields, "ended")),
                fields.choice("status", JobRun.Status.RUNNING),
                BitSet.valueOf(Base64.getDecoder().decode(fields.text("done", ""))).stream()
                        .boxed()
                        .collect(Collectors.toSet()),
                fields.number("failures", 0, 0, Integer.MAX_VALUE),
                exit(fields),
                fields.text("reason", ""),
                fields.objects("attempts", MOST, JobCodec::attempt));
    }

    private static Attempt attempt(Fields fields) {
        return new Attempt(
                count(fields, "id"),
                fields.number("index", 0, 0, MOST),
                fields.number("slot", 1, 1, MOST),
                fields.text("node", ""),
                count(fields, "beat"),
                fields.choice("status", Attempt.Status.RUNNING),
                exit(fields),
                fields.text("reason", ""));
    }

    private static int exit(Fields fields) {
        return fields.number("exit", -1, Integer.MIN_VALUE, Integer.MAX_VALUE);
    }

    private static long count(Fields fields, String name) {
        return fields.whole(name, 0, 0, Long.MAX_VALUE);
    }
}
