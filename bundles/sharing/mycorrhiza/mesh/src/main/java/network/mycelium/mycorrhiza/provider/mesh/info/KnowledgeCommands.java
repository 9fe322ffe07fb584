package network.mycelium.mycorrhiza.provider.mesh.info;

import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Supplier;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.mycorrhiza.market.ResourceType;
import network.mycelium.mycorrhiza.mesh.Information;
import network.mycelium.mycorrhiza.mesh.KnowledgeRecord;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandException;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.Table;
import network.mycelium.node.command.TerminalText;
import network.mycelium.node.command.ValueType;

/// The `info` commands for knowledge records and named documents.
final class KnowledgeCommands {
    private static final String RECORDS = "[id, type, name, author, created:time, cid:text?, parents:texts, state]";
    private static final String ID = "The record's ID, or its first digits";
    private static final Cid EMPTY = Cid.parse("bafkqaaa");

    private final Supplier<InfoContext> contexts;

    KnowledgeCommands(Supplier<InfoContext> contexts) {
        this.contexts = contexts;
    }

    List<Command> declare() {
        return List.of(
                SendOptions.declare(Command.named(
                                        "share",
                                        "Add a file to IPFS, and send a knowledge record that names it (experimental)")
                                .argument("FILE", ValueType.PATH, "The content")
                                .option(
                                        "--type TYPE",
                                        ValueType.parsedBy(ResourceType::parse).orElse("knowledge_base"),
                                        "One of knowledge_base, learned_patterns, optimization_insights,"
                                                + " threat_intelligence and consciousness_state")
                                .option("--name NAME", "The name of the record or document. Default: the file's name")
                                .option("--parent ID...", "A record that this one derives from")
                                .option("--details JSON", "A JSON object with further fields of the record"))
                        .topic("Knowledge")
                        .example("edges.onnx --type learned_patterns --interest vision")
                        .runs(this::share),
                InfoContext.listing(
                                "knowledge", "List the knowledge records and documents, newest first (experimental)")
                        .topic("Knowledge")
                        .answers(RECORDS)
                        .runs(this::list),
                Command.named("lineage", "List a knowledge record and its ancestors (experimental)")
                        .topic("Knowledge")
                        .argument("ID", ID)
                        .access(Access.READ_ONLY)
                        .answers(RECORDS)
                        .example("3fa9c1d2")
                        .runs(this::lineage),
                Command.named("fetch", "Download and pin the content of a knowledge record (experimental)")
                        .topic("Knowledge")
                        .argument("ID", ID)
                        .answers("{id, cid}")
                        .example("3fa9c1d2")
                        .runs(this::fetch),
                Command.named("document", "Show the newest value of a named document (experimental)")
                        .topic("Knowledge")
                        .argument("NAME", "The document's name")
                        .access(Access.READ_ONLY)
                        .answers("{id, name, author, created:time, payload}")
                        .example("thresholds")
                        .runs(this::document),
                Command.named("accept", "Confirm a document's value that requires validation (experimental)")
                        .topic("Knowledge")
                        .argument("ID", ID)
                        .answers("{id, newest:flag}")
                        .example("3fa9c1d2")
                        .runs(this::accept));
    }

    private Shown share(Arguments a, PrintStream out) throws IOException, InterruptedException, CommandException {
        InfoContext context = contexts.get();
        PacketService service = context.service();
        Path file = a.file("FILE");
        if (!Files.isRegularFile(file)) {
            throw new IOException(file + " is not a file. For a directory, send the CID of `ipfs add` in a payload.");
        }
        ResourceType type = a.get("--type", ResourceType.class);
        String name = a.option("--name", file.getFileName().toString());
        List<String> parents =
                a.all("--parent").stream().map(id -> record(service, id).id()).toList();
        Map<String, Object> details =
                Information.of("details", a.option("--details", "{}")).fields();
        Function<Cid, Information> announcement = cid -> SendOptions.apply(
                a, KnowledgeRecord.announcement(type, name, cid, parents, details), context.identity());
        // A mistake in the options would otherwise leave a pin behind.
        service.checked(announcement.apply(EMPTY));
        Cid cid;
        try (InputStream content = Files.newInputStream(file)) {
            cid = service.contentStore().add(content);
        }
        Information information = announcement.apply(cid);
        String id = service.send(information);
        service.store.markPinned(id);
        String next = "The record's ID is %s.\nA receiver downloads the content with `info fetch %s`."
                .formatted(id, id.substring(0, InfoContext.SHORT_ID));
        return SendOptions.result(context, id, information, a, out, Map.of("cid", cid), next);
    }

    private static KnowledgeRecord record(PacketService service, String id) {
        StoredPacket stored = service.store.require(id);
        if (!stored.isRecord()) {
            throw new IllegalArgumentException(
                    "The packet %s is not a valid knowledge record. See `info knowledge`.".formatted(id));
        }
        return stored.record();
    }

    private static Table table(InfoContext context, List<StoredPacket> records) {
        Table table = Table.of("id", "type", "name", "author", "created", "cid", "parents", "state");
        for (StoredPacket stored : records) {
            KnowledgeRecord record = stored.record();
            table.row(
                    record.id(),
                    record.type().key(),
                    record.name(),
                    context.name(record.author()),
                    record.created().truncatedTo(ChronoUnit.SECONDS),
                    record.content(),
                    record.parents(),
                    stored.held() ? "held" : stored.pinned() ? "pinned" : "known");
        }
        return table;
    }

    private Shown list(Arguments a) {
        InfoContext context = contexts.get();
        int limit = a.number("--limit");
        return InfoContext.page(table(context, context.service().store.records(limit + 1)), limit);
    }

    private Table lineage(Arguments a) {
        InfoContext context = contexts.get();
        PacketService service = context.service();
        return table(
                context,
                service.lineage(record(service, a.text("ID")).id()).stream()
                        .flatMap(record -> service.store.find(record.id()).stream())
                        .toList());
    }

    private Shown fetch(Arguments a) throws IOException {
        PacketService service = contexts.get().service();
        KnowledgeRecord record = service.fetch(record(service, a.text("ID")).id());
        Cid cid = record.content().orElseThrow();
        return new Shown("Pinned %s.".formatted(cid), Map.of("id", record.id(), "cid", cid));
    }

    private Shown document(Arguments a) {
        InfoContext context = contexts.get();
        KnowledgeRecord value = context.service()
                .document(a.text("NAME"))
                .orElseThrow(() -> new IllegalArgumentException(
                        "The document \"%s\" has no value on this node. See `info knowledge`."
                                .formatted(a.text("NAME"))));
        Map<String, Object> values = new LinkedHashMap<>();
        values.put("id", value.id());
        values.put("name", value.name());
        values.put("author", context.name(value.author()));
        values.put("created", value.created());
        values.put("payload", value.description());
        return new Shown(TerminalText.block(value.description()), values);
    }

    private Shown accept(Arguments a) {
        PacketService service = contexts.get().service();
        KnowledgeRecord value = record(service, a.text("ID"));
        if (!service.store.require(value.id()).held()) {
            throw new IllegalArgumentException("The record %s does not wait for validation.".formatted(value.id()));
        }
        service.store.release(value);
        boolean newest = service.document(value.name())
                .filter(now -> now.id().equals(value.id()))
                .isPresent();
        return new Shown(
                newest ? "Accepted." : "Accepted, but the document has a newer value.",
                Map.of("id", value.id(), "newest", newest));
    }
}
