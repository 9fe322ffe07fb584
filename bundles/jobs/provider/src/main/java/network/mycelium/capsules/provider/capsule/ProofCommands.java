package network.mycelium.capsules.provider.capsule;

import static network.mycelium.capsules.provider.capsule.CapsuleRows.count;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import network.mycelium.capsules.Capsule;
import network.mycelium.capsules.CapsuleException;
import network.mycelium.capsules.Capsules;
import network.mycelium.capsules.JobBody;
import network.mycelium.capsules.ResultBody;
import network.mycelium.capsules.core.archive.Archive;
import network.mycelium.capsules.core.archive.JobResults;
import network.mycelium.capsules.core.archive.Verdict;
import network.mycelium.capsules.core.export.ProvExport;
import network.mycelium.capsules.core.format.CapsuleCodec;
import network.mycelium.files.AtomicFiles;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.Network;
import network.mycelium.ipfs.ContentStore;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.TerminalText;
import network.mycelium.node.command.UsageException;
import network.mycelium.node.command.ValueType;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// The commands that export a capsule with its history, and verify such an export.
@Component
public final class ProofCommands implements CommandGroup {
    private static final int MAX_GENESIS = 1 << 20;

    private final CapsuleNode node;
    private final ContentStore content;

    @Activate
    public ProofCommands(@Reference CapsuleComponent component, @Reference ContentStore content) {
        this(component.node, content);
    }

    ProofCommands(CapsuleNode node, ContentStore content) {
        this.node = node;
        this.content = content;
    }

    @Override
    public CommandList commands() {
        ValueType format = ValueType.keyword("seigr", "cose", "in-toto", "prov").orElse("seigr");
        return CommandList.of(
                        "job",
                        Command.named("export", "Write a result, job or version with its history to a file")
                                .argument("ID", CapsuleRows.ID_HELP)
                                .argument("FILE", ValueType.PATH, "The file to create")
                                .option(
                                        "--format FORMAT",
                                        format,
                                        "An archive, COSE_Sign1, in-toto in DSSE, or PROV-JSON")
                                .option("--data", "Add the programs, inputs and outputs to the archive")
                                .answers("{root, format, capsules:integer, bytes:integer, key?}")
                                .usesKey()
                                .example(CapsuleRows.SOME_ID + " proof.seigr --data")
                                .runs(this::export),
                        Command.named("verify", "Verify an archive offline")
                                .argument("FILE", ValueType.PATH, "The archive that `job export` wrote")
                                .option("--genesis FILE", ValueType.PATH, "The network to trust. Default: this node's")
                                .option("--signer PEER...", "A peer id to trust in an archive without a network")
                                .answers("{root, kind, capsules:integer, network?, signers:texts, required:integer,"
                                        + " tasks:integer?, failed:integer?, revoked:texts, unknown:texts, data:flag}")
                                .example("proof.seigr --genesis genesis.bin")
                                .runs(this::verify))
                .topic(CapsuleRows.TOPIC);
    }

    private Shown export(Arguments a) throws IOException, CapsuleException {
        String format = a.text("--format");
        Path file = a.file("FILE");
        if (a.has("--data") && !format.equals("seigr")) {
            throw new UsageException("--data applies only to the format seigr.");
        }
        if (Files.exists(file, LinkOption.NOFOLLOW_LINKS)) {
            throw new IOException(file + " exists already. Choose a new name.");
        }
        if (!Files.isDirectory(file.getParent())) {
            throw new IOException("The directory %s does not exist.".formatted(file.getParent()));
        }
        var exports = new Exports(node, content, node.named(a.text("ID")));
        Capsule root = exports.root();
        List<Capsule> capsules = List.of("seigr", "prov").contains(format) ? exports.capsules() : List.of(root);
        Optional<PeerId> signer = Optional.empty();
        switch (format) {
            case "cose" -> {
                AtomicFiles.write(file, CapsuleCodec.toCose(root));
                signer = Optional.of(root.signer());
            }
            case "in-toto" -> {
                AtomicFiles.write(file, exports.inToto() + "\n");
                signer = Optional.of(node.signers.self());
            }
            case "prov" -> AtomicFiles.write(file, ProvExport.write(capsules, node.signers::describe) + "\n");
            default ->
                AtomicFiles.write(file, out -> {
                    var buffered = new BufferedOutputStream(out);
                    exports.writeArchive(capsules, a.has("--data"), buffered);
                    buffered.flush();
                });
        }
        Optional<String> key = signer.map(peer -> HexFormat.of().formatHex(CapsuleCodec.publicKey(peer)));
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("root", root.id().toString());
        data.put("format", format);
        data.put("capsules", capsules.size());
        data.put("bytes", Files.size(file));
        data.put("key", key);
        String text = "Wrote %s: %s %s, %s."
                .formatted(
                        file.getFileName(),
                        root.body().kind(),
                        Capsules.brief(root.id()),
                        count(capsules.size(), "capsule"));
        return new Shown(text + key.map(hex -> "\nEd25519 key: " + hex).orElse(""), data);
    }

    private Shown verify(Arguments a) throws IOException, CapsuleException, IdentityException {
        Optional<byte[]> genesis =
                a.has("--genesis") ? Optional.of(a.contentOf(a.text("--genesis"), MAX_GENESIS)) : Optional.empty();
        Set<PeerId> keys = a.all("--signer").stream().map(PeerId::parse).collect(Collectors.toSet());
        Archive archive;
        try (InputStream in = HostFiles.open(a.file("FILE"))) {
            archive = Archive.read(in, node.envelopes::verify);
        }
        TrustAnchor anchor = TrustAnchor.of(archive, node.signers, genesis, keys);
        Verdict verdict = Verdict.of(archive, anchor.networkId(), anchor::standing);
        Map<String, Object> data = new LinkedHashMap<>();
        data.put("root", archive.root().id().toString());
        data.put("kind", archive.root().body().kind());
        data.put("capsules", archive.capsules().size());
        data.put("network", anchor.network().map(Network::id));
        Optional<JobBody> job = archive.root().body(JobBody.class);
        Optional<JobResults> results = job.map(_ -> JobResults.of(archive, anchor::standing));
        // For a job, scripts compare the runners of its results, and not its submitter.
        List<PeerId> signers = results.map(JobResults::fewestSigners).orElse(verdict.vouching());
        data.put("signers", signers.stream().map(anchor::name).toList());
        data.put("required", job.map(JobBody::verify).orElse(verdict.required()));
        data.put("tasks", results.map(JobResults::tasks));
        data.put("failed", results.map(JobResults::failed));
        data.put("revoked", verdict.revoked().stream().map(PeerId::toString).toList());
        data.put("unknown", verdict.unknown().stream().map(PeerId::toString).toList());
        data.put("data", archive.hasData());
        return new Shown(report(archive, verdict, anchor, results), data);
    }

    private static String describe(JobResults results, JobBody job) {
        if (results.tasks() == 0) {
            return "The archive has no result of the job.";
        }
        return "It has results of %s, of which %d failed. Each has %d or more agreeing signers; the job asked for %d."
                .formatted(
                        count(results.tasks(), "task"),
                        results.failed(),
                        results.fewestSigners().size(),
                        job.verify());
    }

    private static String report(Archive archive, Verdict verdict, TrustAnchor anchor, Optional<JobResults> results) {
        int signers = verdict.vouching().size();
        String who = anchor.network()
                .map(network -> "%s of \"%s\"".formatted(count(signers, "member"), network.name()))
                .orElse(count(signers, "trusted key"));
        List<String> lines = new ArrayList<>();
        lines.add("Valid: %s%s; %s signed the %s%s."
                .formatted(
                        count(archive.capsules().size(), "capsule"),
                        archive.hasData() ? " with data" : "",
                        who,
                        signers > 1 ? "same " : "",
                        archive.root().body().kind()));
        results.ifPresent(found ->
                lines.add(describe(found, archive.root().body(JobBody.class).orElseThrow())));
        if (signers < verdict.required()) {
            lines.add("The job asked for %d runners.".formatted(verdict.required()));
        }
        if (archive.root().body() instanceof ResultBody result
                && !result.outcome().succeeded()) {
            lines.add("The program failed with exit code %d."
                    .formatted(result.outcome().exitCode()));
        }
        verdict.revoked()
                .forEach(peer ->
                        lines.add("The signer %s was revoked, and is not counted.".formatted(anchor.name(peer))));
        verdict.unknown()
                .forEach(peer -> lines.add("The signer %s is not a member with standard access, and is not counted."
                        .formatted(anchor.name(peer))));
        return lines.stream().map(TerminalText::line).collect(Collectors.joining("\n"));
    }
}
