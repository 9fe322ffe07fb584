package network.mycelium.capsules.provider.job;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import network.mycelium.capsules.Action;
import network.mycelium.capsules.CapsuleException;
import network.mycelium.capsules.JobBody;
import network.mycelium.capsules.job.JobException;
import network.mycelium.capsules.job.JobRequest;
import network.mycelium.capsules.provider.task.ContentPins;
import network.mycelium.capsules.provider.task.Texts;
import network.mycelium.capsules.runner.Program;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.mycorrhiza.market.RequestStatus;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.CommandBuilder;
import network.mycelium.node.command.UsageException;
import network.mycelium.node.command.ValueType;

/// Reads a job from a command line, and adds the files that it names.
final class RunOptions {
    private static final String JOB = "job:";
    private static final String IPFS = "/ipfs/";

    private final JobNode node;
    private final Arguments given;
    private final ContentPins.Holding holding;
    private final boolean readsFiles;

    /// @param readsFiles whether the caller may name files on this host
    RunOptions(JobNode node, Arguments given, ContentPins.Holding holding, boolean readsFiles) {
        this.node = node;
        this.given = given;
        this.holding = holding;
        this.readsFiles = readsFiles;
    }

    /// @param sources what a program or an input can be, for the help
    static CommandBuilder declare(CommandBuilder command, String sources) {
        return command.argument("[PROGRAM]", "A WASI preview 1 module, as %s. Omit it with --image".formatted(sources))
                .argument("[-- ARGUMENT...]", "The program's arguments; with --image, the command")
                .option("--image IMAGE", "Run a container image without a network")
                .option(
                        "--input SOURCE...",
                        "Provide /in/NAME, written NAME=SOURCE. A source is %s, or job:ID".formatted(sources))
                .option("--each SOURCE", "Run one task for each entry of this directory, which it reads as /in/item")
                .option("--env KEY=VALUE...", ValueType.KEY_VALUE, "Set an environment variable")
                .option("--verify N", ValueType.integer(1, 255).orElse(1), "Number of members that run each task")
                .option(
                        "--priority N",
                        ValueType.integer(-1000, 1000).orElse(0),
                        "Minutes of waiting to credit the job with")
                .option("--cpus N", ValueType.decimal(0.01, 100_000), "CPUs of each task. Default: 1")
                .option(
                        "--memory SIZE",
                        ValueType.SIZE_MIB.between("1M", "1024G"),
                        "Memory of each task. Default: 256M")
                .option(
                        "--fuel N",
                        ValueType.integer(1, Long.MAX_VALUE),
                        "Wasm instructions of each task. Default: 1000000000000")
                .option(
                        "--max-output SIZE",
                        ValueType.SIZE_MIB.between("1K", "1024G"),
                        "Limit of /out and of the printed output. Default: 1G and 16M")
                .option(
                        "--timeout DURATION",
                        ValueType.duration(ChronoUnit.SECONDS).between("1s", "30d"),
                        "Time limit of each task. Default: 1h")
                .option(
                        "--deadline DURATION",
                        ValueType.duration(ChronoUnit.SECONDS).between("1s", "365d"),
                        "Fail the job unless it ends within this time")
                .option("--salt TEXT", "Change the program's random bytes and its cache key")
                .option("--no-cache", "Run even if a result is cached")
                .option("--cache", "Use cached results for an image too")
                .option("--grant ID", "Run in the grant of this market request")
                .access(Access.STANDARD)
                .usesKey();
    }

    JobRequest read() throws JobException, InterruptedException {
        List<String> words = new ArrayList<>(given.all("PROGRAM"));
        words.addAll(given.all("ARGUMENT"));
        boolean image = given.has("--image");
        checkCombination(image, words);
        String program = image ? given.text("--image") : words.removeFirst();
        Map<String, Cid> inputs = new HashMap<>();
        Map<String, Cid> dependencies = new HashMap<>();
        Map<String, String> shown = new HashMap<>();
        try {
            Action.Program code = image ? new Action.Image(program) : new Action.Executable(content(program));
            for (String input : given.all("--input")) {
                readInput(input, inputs, dependencies, shown);
            }
            Optional<Cid> each = Optional.empty();
            if (given.has("--each")) {
                each = Optional.of(content(given.text("--each")));
                shown.put(JobBody.ITEM, label(given.text("--each")));
            }
            var action = new Action(
                    image ? Program.IMAGE : Program.WASM,
                    image ? JobRequest.OCI : JobRequest.WASI,
                    code,
                    words,
                    given.pairs("--env"),
                    inputs,
                    limits(),
                    given.option("--salt", ""));
            Optional<Instant> deadline = given.has("--deadline")
                    ? Optional.of(node.clock.instant().plus(given.duration("--deadline")))
                    : Optional.empty();
            var body = JobBody.builder(action)
                    .each(each)
                    .dependencies(dependencies)
                    .verify(given.number("--verify"))
                    .priority(given.number("--priority"))
                    .deadline(deadline)
                    .nonce(nonce())
                    .name(image ? program : label(program))
                    .inputNames(shown)
                    .build();
            return new JobRequest(body, image ? given.has("--cache") : !given.has("--no-cache"), grant());
        } catch (IllegalArgumentException | CapsuleException | IOException e) {
            throw new JobException(Texts.sentence(e), e);
        }
    }

    static long nonce() {
        return ThreadLocalRandom.current().nextLong(Long.MAX_VALUE);
    }

    private void checkCombination(boolean image, List<String> words) throws JobException {
        if (!image && words.isEmpty()) {
            throw new UsageException("Missing argument PROGRAM, or the option --image.");
        }
        if (!image && words.getFirst().startsWith("-") && file(words.getFirst()).isEmpty()) {
            throw new UsageException("Unknown option %s. Options have two dashes.".formatted(words.getFirst()));
        }
        if (given.has("--cache") && given.has("--no-cache")) {
            throw new UsageException("--cache and --no-cache exclude each other.");
        }
        if (image && (given.has("--fuel") || (given.has("--salt") && !given.has("--cache")))) {
            throw new UsageException("--fuel does not apply to an image, and --salt only with --cache.");
        }
        if (image) {
            requireImageAccess(node, given);
        }
    }

    static void requireImageAccess(JobNode node, Arguments caller) throws JobException {
        Access required = node.current.settings().imageAccess();
        if (caller.access().compareTo(required) < 0) {
            throw new JobException("Running an image requires %s access.".formatted(required.text()));
        }
    }

    private Action.Limits limits() {
        return new Action.Limits(
                given.has("--memory") ? given.size("--memory") : 0,
                given.has("--fuel") ? given.longNumber("--fuel") : 0,
                given.has("--max-output") ? given.size("--max-output") : 0,
                given.has("--timeout") ? given.duration("--timeout").toMillis() : 0,
                given.has("--cpus") ? Math.round(given.decimal("--cpus") * 1000) : 0);
    }

    /// Completes the start of a request's ID, as the market's commands do.
    private Optional<String> grant() {
        if (!given.has("--grant")) {
            return Optional.empty();
        }
        String typed = given.text("--grant");
        List<String> matches = node.current.market().stream()
                .flatMap(market -> market.requests().stream())
                .map(RequestStatus::id)
                .filter(id -> typed.length() >= 6 && id.startsWith(typed))
                .toList();
        return Optional.of(matches.size() == 1 ? matches.getFirst() : typed);
    }

    private void readInput(
            String input, Map<String, Cid> inputs, Map<String, Cid> dependencies, Map<String, String> shown)
            throws JobException, CapsuleException, IOException, InterruptedException {
        int equals = input.indexOf('=');
        boolean named = equals > 0
                && file(input).isEmpty()
                && !input.substring(0, equals).contains("/");
        String source = named ? input.substring(equals + 1) : input;
        String name = named
                ? input.substring(0, equals)
                : file(source).map(RunOptions::fileName).orElse("");
        if (source.startsWith(JOB) && file(source).isEmpty()) {
            dependencies.put(name, node.capsules.resolve(source.substring(JOB.length())));
        } else {
            inputs.put(name, content(source));
        }
        if (name.isEmpty()) {
            throw new JobException("The input %s has no name. Write --input NAME=%s.".formatted(source, source));
        }
        if (shown.put(name, label(source)) != null) {
            throw new JobException(
                    "Two inputs have the name \"%s\". Rename one with --input NAME=SOURCE.".formatted(name));
        }
    }

    private Optional<Path> file(String source) {
        return readsFiles && !source.isEmpty()
                ? Optional.of(given.path(source)).filter(Files::exists)
                : Optional.empty();
    }

    private static String fileName(Path path) {
        return Objects.toString(path.normalize().getFileName(), "");
    }

    private String label(String source) {
        return file(source)
                .map(path -> fileName(path) + (Files.isDirectory(path) ? "/" : ""))
                .orElse(source);
    }

    private Cid content(String source) throws JobException, IOException, InterruptedException {
        Optional<Path> file = file(source);
        if (file.isPresent()) {
            if (!Files.isRegularFile(file.get()) && !Files.isDirectory(file.get())) {
                throw new JobException("%s is neither a regular file nor a directory.".formatted(file.get()));
            }
            return holding.add(file.get());
        }
        if (source.startsWith(IPFS)) {
            return node.content.stat(source).cid();
        }
        try {
            return Cid.parse(source);
        } catch (IllegalArgumentException e) {
            throw new JobException(
                    readsFiles
                            ? "%s does not exist.".formatted(given.path(source))
                            : "Invalid CID \"%s\". Add the file with `ipfs add` first.".formatted(source),
                    e);
        }
    }
}
