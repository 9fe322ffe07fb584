package network.mycelium.capsules.core.format;

import java.time.Instant;
import java.util.Locale;
import java.util.stream.Stream;
import network.mycelium.capsules.Action;
import network.mycelium.capsules.CapsuleBody;
import network.mycelium.capsules.JobBody;
import network.mycelium.capsules.Outcome;
import network.mycelium.capsules.ResultBody;
import network.mycelium.capsules.VersionBody;
import network.mycelium.ipfs.core.ipld.DagCbor;
import network.mycelium.ipfs.core.ipld.Ipld;
import network.mycelium.libp2p.multiformats.Cid;

/// Encodes the fields of each kind of capsule.
public final class BodyCodec {
    private BodyCodec() {}

    /// The canonical encoding of an outcome, for commitments.
    public static byte[] encode(Outcome outcome) {
        return DagCbor.encode(write(outcome));
    }

    /// The canonical encoding of an action.
    public static byte[] encode(Action action) {
        return DagCbor.encode(write(action));
    }

    /// @throws IllegalArgumentException if the bytes are not the encoding of an outcome
    public static Outcome decodeOutcome(byte[] encoded) {
        return outcome(new FieldReader("outcome", DagCbor.decode(encoded)));
    }

    /// @throws IllegalArgumentException if the bytes are not the encoding of an action
    public static Action decodeAction(byte[] encoded) {
        return action(new FieldReader("action", DagCbor.decode(encoded)));
    }

    static FieldWriter write(CapsuleBody body) {
        var out = new FieldWriter().put("kind", body.kind());
        return switch (body) {
            case JobBody job -> write(job, out);
            case ResultBody result -> write(result, out);
            case VersionBody version -> write(version, out);
            case CapsuleBody.Unknown(String kind) ->
                throw new IllegalArgumentException("the kind \"%s\" is unknown".formatted(kind));
        };
    }

    static CapsuleBody read(FieldReader in) {
        String kind = in.text("kind");
        return switch (kind) {
            case "job" -> job(in);
            case "result" -> result(in);
            case "version" -> version(in);
            default -> new CapsuleBody.Unknown(kind);
        };
    }

    private static FieldWriter write(JobBody job, FieldWriter out) {
        job.deadline().ifPresent(deadline -> out.put("deadline", deadline.toEpochMilli()));
        return out.put("action", write(job.action()))
                .put("each", job.each())
                .put("dependencies", job.dependencies(), FieldWriter::bytes)
                .put("verify", job.verify())
                .put("priority", job.priority())
                .put("nonce", job.nonce())
                .put("name", job.name())
                .put("inputNames", job.inputNames(), Ipld.Text::new);
    }

    private static JobBody job(FieldReader in) {
        return new JobBody(
                action(in.nested("action")),
                in.optional("each", in::cid),
                in.map("dependencies", FieldReader::cid),
                in.int32("verify"),
                in.int32("priority"),
                in.optional("deadline", in::int64).map(Instant::ofEpochMilli),
                in.int64("nonce"),
                in.text("name"),
                in.map("inputNames", FieldReader::text));
    }

    private static FieldWriter write(ResultBody result, FieldWriter out) {
        var usage = new FieldWriter()
                .put("cpuMillis", result.usage().cpuMillis())
                .put("memoryBytes", result.usage().memoryBytes())
                .put("millijoules", result.usage().millijoules());
        return out.put("job", result.job())
                .put("task", result.task())
                .put("action", write(result.action()))
                .put("outcome", write(result.outcome()))
                .put("usage", usage.build());
    }

    private static ResultBody result(FieldReader in) {
        FieldReader usage = in.nested("usage");
        return new ResultBody(
                in.cid("job"),
                in.text("task"),
                action(in.nested("action")),
                outcome(in.nested("outcome")),
                new ResultBody.Usage(usage.int64("cpuMillis"), usage.int64("memoryBytes"), usage.int64("millijoules")));
    }

    private static FieldWriter write(VersionBody version, FieldWriter out) {
        return out.put("name", version.name())
                .put("content", version.content())
                .put("action", version.action())
                .put("contributor", version.contributor())
                .put("status", text(version.status()))
                .put("message", version.message());
    }

    /// A status as capsules and commands spell it.
    public static String text(VersionBody.Status status) {
        return status.name().toLowerCase(Locale.ROOT);
    }

    private static VersionBody version(FieldReader in) {
        String name = in.text("status");
        VersionBody.Status status = Stream.of(VersionBody.Status.values())
                .filter(known -> text(known).equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException("the status is unknown"));
        return new VersionBody(
                in.text("name"),
                in.cid("content"),
                in.text("action"),
                in.text("contributor"),
                status,
                in.text("message"));
    }

    private static Ipld write(Action action) {
        Action.Limits limits = action.limits();
        var encodedLimits = new FieldWriter()
                .put("memoryBytes", limits.memoryBytes())
                .put("fuel", limits.fuel())
                .put("outputBytes", limits.outputBytes())
                .put("timeoutMillis", limits.timeoutMillis())
                .put("milliCpus", limits.milliCpus());
        Ipld program = switch (action.program()) {
            case Action.Executable(Cid content) -> FieldWriter.bytes(content);
            case Action.Image(String reference) -> new Ipld.Text(reference);
        };
        return new FieldWriter()
                .put("kind", action.kind())
                .put("profile", action.profile())
                .put("program", program)
                .put("arguments", action.arguments(), Ipld.Text::new)
                .put("environment", action.environment(), Ipld.Text::new)
                .put("inputs", action.inputs(), FieldWriter::bytes)
                .put("limits", encodedLimits.build())
                .put("salt", action.salt())
                .build();
    }

    private static Action action(FieldReader in) {
        in.only("kind", "profile", "program", "arguments", "environment", "inputs", "limits", "salt");
        FieldReader limits =
                in.nested("limits").only("memoryBytes", "fuel", "outputBytes", "timeoutMillis", "milliCpus");
        return new Action(
                in.text("kind"),
                in.text("profile"),
                in.get("program", Ipld.class) instanceof Ipld.Text(String reference)
                        ? new Action.Image(reference)
                        : new Action.Executable(in.cid("program")),
                in.list("arguments", FieldReader::text),
                in.map("environment", FieldReader::text),
                in.map("inputs", FieldReader::cid),
                new Action.Limits(
                        limits.int64("memoryBytes"),
                        limits.int64("fuel"),
                        limits.int64("outputBytes"),
                        limits.int64("timeoutMillis"),
                        limits.int64("milliCpus")),
                in.text("salt"));
    }

    private static Ipld write(Outcome outcome) {
        return new FieldWriter()
                .put("exitCode", outcome.exitCode())
                .put("failure", outcome.failure())
                .put("output", outcome.output())
                .put("stdout", outcome.stdout())
                .put("stderr", outcome.stderr())
                .put("fuel", outcome.fuel())
                .build();
    }

    private static Outcome outcome(FieldReader in) {
        in.only("exitCode", "failure", "output", "stdout", "stderr", "fuel");
        return new Outcome(
                in.int32("exitCode"),
                in.text("failure"),
                in.optional("output", in::cid),
                in.optional("stdout", in::cid),
                in.optional("stderr", in::cid),
                in.int64("fuel"));
    }
}
