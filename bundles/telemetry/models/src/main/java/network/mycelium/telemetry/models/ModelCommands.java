package network.mycelium.telemetry.models;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import network.mycelium.capsules.CapsuleException;
import network.mycelium.capsules.Capsules;
import network.mycelium.capsules.Lineage;
import network.mycelium.capsules.job.Jobs;
import network.mycelium.capsules.runner.ProgramException;
import network.mycelium.identity.Member;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.ipfs.ContentStore;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandException;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Confirmation;
import network.mycelium.node.command.JsonText;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.Sizes;
import network.mycelium.node.command.TerminalText;
import network.mycelium.node.command.UsageException;
import network.mycelium.node.command.ValueType;
import network.mycelium.node.login.CallerStreams;
import network.mycelium.node.metrics.Metric;
import network.mycelium.node.metrics.MetricSource;
import network.mycelium.node.metrics.Metrics;
import network.mycelium.telemetry.models.registry.ModelAlias;
import network.mycelium.telemetry.models.registry.ModelRegistry;
import network.mycelium.telemetry.models.registry.ModelVersion;
import network.mycelium.telemetry.models.runner.LoadedModel;
import network.mycelium.telemetry.models.runner.OnnxRunner;
import network.mycelium.telemetry.models.runner.WorkerFiles;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// The commands that version and run models.
@Component
public final class ModelCommands implements CommandGroup, MetricSource {
    static final String TOPIC = "Models";

    /// The largest program of a job.
    private static final long MAX_MODEL_BYTES = 256L << 20;

    private static final ValueType NAME = ValueType.parsedBy(ModelRegistry::checkName);
    private static final String NAME_HELP = "The model's name";

    private final Metrics metrics = new Metrics();
    private final OnnxRunner runner;
    private final WorkerFiles files;
    private final ContentStore content;
    private final ModelRegistry registry;
    private final ModelRows rows;
    private final Inference inference;
    private final Function<PeerId, String> names;
    private final PeerId self;

    /// Reads nothing until a command runs.
    @Activate
    public ModelCommands(
            @Reference RunnerComponent component,
            @Reference Capsules capsules,
            @Reference Lineage lineage,
            @Reference Jobs jobs,
            @Reference ContentStore content,
            @Reference Host host,
            @Reference NetworkIdentity identity) {
        this(component.runner, component.files, capsules, lineage, jobs, content, host.id(), identity);
    }

    ModelCommands(
            OnnxRunner runner,
            WorkerFiles files,
            Capsules capsules,
            Lineage lineage,
            Jobs jobs,
            ContentStore content,
            PeerId self,
            NetworkIdentity identity) {
        this.runner = runner;
        this.files = files;
        this.content = content;
        this.self = self;
        names = peer ->
                identity.member(peer).map(Member::name).orElse(peer.equals(self) ? "this node" : peer.toString());
        registry = new ModelRegistry(
                capsules, lineage, () -> identity.member(self).map(Member::name).orElse(""));
        rows = new ModelRows(registry, names);
        inference = new Inference(jobs, content, metrics);
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                        "model",
                        addCommand(),
                        Command.named("list", "List the models, or the versions of one")
                                .argument("[NAME]", NAME, NAME_HELP)
                                .access(Access.READ_ONLY)
                                .answers("[" + ModelRows.MODEL + "] | [" + ModelRows.VERSION + "]")
                                .example("pump")
                                .runs(a -> a.has("NAME") ? rows.versions(a.text("NAME")) : rows.models()),
                        Command.named("promote", "Set the live version, or give a part of the inputs to a candidate")
                                .argument("NAME", NAME, NAME_HELP)
                                .argument("[VERSION]", "A number or an ID. Default: the candidate, or else the latest")
                                .option(
                                        "--split PERCENT",
                                        ValueType.integer(1, 100).orElse(100),
                                        "The part of the inputs that it gets. Below 100 it is the candidate")
                                .usesKey()
                                .answers("{" + ModelRows.MODEL + "}")
                                .example("pump 2 --split 10")
                                .runs(this::promote),
                        Command.named("rollback", "End a split, or else make the previous live version live again")
                                .argument("NAME", NAME, NAME_HELP)
                                .usesKey()
                                .answers("{" + ModelRows.MODEL + "}")
                                .example("pump")
                                .runs(a -> describe(a.text("NAME"), registry.rollback(a.text("NAME")), "")),
                        runCommand(),
                        Command.named("remove", "Remove a model, and unpin its files on this node")
                                .details("Its capsules stay.")
                                .argument("NAME", NAME, NAME_HELP)
                                .option("--yes", Confirmation.YES_HELP)
                                .usesKey()
                                .example("pump")
                                .runs(this::remove))
                .topic(TOPIC);
    }

    private Command addCommand() {
        return Command.named("add", "Add an ONNX file as the next version of a model")
                .details("The first version becomes live. The command loads the file to check it, and downloads ONNX"
                        + " Runtime (52 MiB) if necessary. Every member with standard access can read the file.")
                .argument("NAME", NAME, NAME_HELP)
                .argument("FILE", ValueType.PATH, "The ONNX file")
                .option("--from job:ID", "The job that trained it")
                .option("--message TEXT", "A description of the version")
                .usesKey()
                .answers("{" + ModelRows.VERSION + "}")
                .example("pump pump.onnx --from job:bafyr..x4m2k2qa")
                .runs(this::add);
    }

    private Command runCommand() {
        return Command.named("run", "Run a model on a JSON input, as a job")
                .details("The input is nested arrays, or an object with an entry for each input of the model."
                        + " The command prints the outputs as JSON. Ctrl-C cancels the job."
                        + " Every member with standard access can read the input and the outputs.")
                .argument("NAME", NAME, NAME_HELP)
                .option("--input FILE", ValueType.PATH, "The file with the input, or - for the standard input")
                .option("--data JSON", "The input itself")
                .option("--version VERSION", "A number or an ID. Default: the live version or its candidate")
                .option(
                        "--memory SIZE",
                        ValueType.SIZE_MIB.between("16M", "1T"),
                        "The memory limit. Default: 256 MiB, and what loading the model took")
                .option(
                        "--timeout DURATION",
                        ValueType.duration(ChronoUnit.SECONDS)
                                .between("1s", "1d")
                                .orElse("1m"),
                        "The time limit")
                .access(Access.STANDARD)
                .usesKey()
                .answers("{model, version:integer, id, job, outputs:record}")
                .example("pump --input readings.json")
                .example("pump --data '[[21.5, 0.8]]' --version 2")
                .runs(this::infer);
    }

    @Override
    public Collection<String> names(String kind, String command, List<String> before) {
        return kind.equals("NAME") ? registry.names() : List.of();
    }

    private Shown add(Arguments a) throws IOException, CapsuleException, InterruptedException {
        String model = a.text("NAME");
        String message = a.option("--message", "");
        if (message.length() > ModelVersion.MAX_DESCRIPTION) {
            throw new UsageException(
                    "Invalid --message: expected at most %d characters.".formatted(ModelVersion.MAX_DESCRIPTION));
        }
        registry.requireUnlocked(model);
        Optional<Cid> job = a.has("--from") ? Optional.of(registry.job(a.text("--from"))) : Optional.empty();
        Path file = a.file("FILE");
        int bytes = checkSize(file);
        // A copy, so that the file that is pinned is the one that was checked.
        Path copy = files.temporaryFile();
        try {
            try (InputStream in = Files.newInputStream(file);
                    var out = Files.newOutputStream(copy)) {
                if (in.transferTo(out) != bytes) {
                    throw new IOException("%s changed while it was read. Add it again.".formatted(file));
                }
            }
            LoadedModel loaded = runner.inspect(copy);
            var details = new ModelVersion.Details(
                    bytes, loaded.memoryMib(), loaded.inputs(), loaded.outputs(), job, message);
            try (InputStream in = Files.newInputStream(copy)) {
                return describe(model, registry.add(model, content.add(in), details));
            }
        } catch (ProgramException e) {
            throw new IOException(TerminalText.line("Cannot add %s. %s".formatted(file, e.getMessage())), e);
        } finally {
            Files.deleteIfExists(copy);
        }
    }

    private static int checkSize(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            throw new IOException(file + (Files.exists(file) ? " is not a regular file." : " does not exist."));
        }
        long bytes = Files.size(file);
        if (bytes == 0 || bytes > MAX_MODEL_BYTES) {
            throw new IOException("%s has %s: expected an ONNX file of at most %s."
                    .formatted(file, Sizes.text(bytes), Sizes.text(MAX_MODEL_BYTES)));
        }
        return (int) bytes;
    }

    private Shown describe(String model, ModelRegistry.Added added) {
        ModelVersion version = added.version();
        String state = ModelRows.state(version, registry.findAlias(model));
        String text = (added.created() ? "Added version %d of %s. " : "Unchanged since version %d of %s. ")
                        .formatted(version.number(), model)
                + switch (state) {
                    case "live" -> "It is live.";
                    case "candidate" -> "It is the candidate.";
                    default -> "`model promote %s %d` makes it live.".formatted(model, version.number());
                }
                + "\nInputs:  "
                + TerminalText.line(String.join(", ", version.details().inputs()))
                + "\nOutputs: "
                + TerminalText.line(String.join(", ", version.details().outputs()));
        return new Shown(text, rows.version(model, version));
    }

    private Shown promote(Arguments a) throws CapsuleException, IOException {
        String model = a.text("NAME");
        ModelVersion version = a.has("VERSION") ? registry.version(model, a.text("VERSION")) : registry.next(model);
        try {
            content.stat("/ipfs/" + version.content());
        } catch (IOException e) {
            throw new IOException(
                    "The file of version %d is unavailable. Add it again. %s"
                            .formatted(version.number(), e.getMessage()),
                    e);
        }
        String warning = registry.findAlias(model)
                .flatMap(alias -> registry.find(model, alias.live()))
                .filter(live ->
                        !live.details().inputs().equals(version.details().inputs()))
                .map(live -> "\nWarning: versions %d and %d have different inputs. See `model list %s`."
                        .formatted(live.number(), version.number(), model))
                .orElse("");
        return describe(model, registry.promote(model, version, a.number("--split")), warning);
    }

    private Shown describe(String model, ModelAlias alias, String warning) throws CapsuleException {
        String text = "Version %d of %s is live."
                .formatted(registry.version(model, alias.live()).number(), model);
        if (alias.candidate().isPresent()) {
            text += " Version %d gets %d %% of the inputs."
                    .formatted(registry.version(model, alias.candidate().get()).number(), alias.split());
        }
        return new Shown(text + warning, rows.model(model));
    }

    private Shown infer(Arguments a) throws CapsuleException, CommandException, IOException, InterruptedException {
        String model = a.text("NAME");
        byte[] input = input(a);
        ModelVersion version = a.has("--version")
                ? registry.version(model, a.text("--version"))
                : registry.version(model, registry.alias(model).route(input));
        Inference.Result result = inference.run(new Inference.Request(
                model,
                version,
                input,
                a.has("--input") ? String.valueOf(a.file("--input").getFileName()) : "input",
                a.has("--memory")
                        ? a.size("--memory")
                        : (long) version.details().memoryMib() << 20,
                a.duration("--timeout")));
        Map<String, Object> data = new LinkedHashMap<>();
        if (a.has("--json")) {
            data.put("model", model);
            data.put("version", version.number());
            data.put("id", version.id().toString());
            data.put("job", result.job().toString());
            data.put("outputs", JsonText.parse(result.json()));
        } else if (a.input() instanceof CallerStreams caller) {
            caller.error()
                    .write("Version %d of %s ran as job %s.\n"
                            .formatted(version.number(), model, Capsules.brief(result.job()))
                            .getBytes(UTF_8));
            caller.error().flush();
        }
        return new Shown(result.json(), data);
    }

    /// The same bytes however the file was saved, so that a split treats its copies alike.
    private static byte[] input(Arguments a) throws IOException {
        if (a.has("--input") == a.has("--data")) {
            throw new UsageException("Give either --input FILE or --data JSON.");
        }
        String text = a.has("--data") ? a.text("--data") : a.textOf(a.text("--input"), Inference.MAX_BYTES);
        byte[] input = text.stripTrailing().getBytes(UTF_8);
        if (input.length == 0 || input.length > Inference.MAX_BYTES) {
            throw new UsageException("The input has %s: expected JSON of at most %s, such as [[1.5, 2]]."
                    .formatted(Sizes.text(input.length), Sizes.text(Inference.MAX_BYTES)));
        }
        return input;
    }

    private String remove(Arguments a, PrintStream out) throws CapsuleException, CommandException, IOException {
        String model = a.text("NAME");
        registry.requireRemovable(model);
        Confirmation.require("No member will be able to run %s, and its files will be lost.".formatted(model), a, out);
        List<ModelVersion> versions = registry.remove(model);
        for (ModelVersion version : versions) {
            content.unpin(version.content());
        }
        Collection<String> others = versions.stream()
                .map(version -> version.capsule().signer())
                .filter(signer -> !signer.equals(self))
                .map(names)
                .collect(Collectors.toCollection(TreeSet::new));
        return "Removed %s.".formatted(model)
                + (others.isEmpty()
                        ? ""
                        : " To unpin the files that were added on %s, run this command there."
                                .formatted(String.join(", ", others)));
    }

    @Override
    public List<Metric> read() {
        return metrics.read();
    }
}
