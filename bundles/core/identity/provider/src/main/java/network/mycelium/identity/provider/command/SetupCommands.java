package network.mycelium.identity.provider.command;

import static java.time.temporal.ChronoUnit.HOURS;
import static network.mycelium.node.command.ValueType.LOCATION;
import static network.mycelium.node.command.ValueType.PATH;
import static network.mycelium.node.command.ValueType.TEXT;
import static network.mycelium.node.command.ValueType.duration;
import static network.mycelium.node.command.ValueType.integer;
import static network.mycelium.node.command.ValueType.parsedBy;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import network.mycelium.files.AtomicFiles;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.Member;
import network.mycelium.identity.Network;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.identity.NetworkIdentity.Invitation;
import network.mycelium.identity.OwnerPolicy;
import network.mycelium.identity.SeedSpores;
import network.mycelium.identity.core.document.Charter;
import network.mycelium.identity.core.seed.SeedText;
import network.mycelium.identity.provider.membership.NewNetwork;
import network.mycelium.identity.provider.seed.SeedLocation;
import network.mycelium.identity.provider.view.MemberNames;
import network.mycelium.libp2p.Host;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandBuilder;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Table;
import network.mycelium.node.command.UsageException;
import network.mycelium.node.text.TextFile;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// The `network` commands that create a network or add a node to one.
@Component(service = CommandGroup.class)
public final class SetupCommands implements CommandGroup {
    /// The owner's policy of a host that only lends capacity.
    static final String LEND_ONLY = """
            # What the network may do on this host. Restart the node after a change.
            lend = true
            components =
            commands = none
            """;

    private final NetworkIdentity identity;
    private final Host host;
    private final Path home;

    // Only while the node is in a network.
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    private volatile SeedSpores seeds;

    @Activate
    public SetupCommands(BundleContext context, @Reference NetworkIdentity identity, @Reference Host host) {
        this(Path.of(context.getProperty("mycelium.home")), identity, host);
    }

    SetupCommands(Path home, NetworkIdentity identity, Host host) {
        this.home = home;
        this.identity = identity;
        this.host = host;
    }

    @Override
    public CommandList commands() {
        Command init = Command.named("init", "Create a network with this node as its first operator")
                .details(
                        "This also creates two recovery codes. A charter change requires two of three keys: this node's and those of the codes.")
                .argument("[NAME]", "Name of the network")
                .option(
                        "--name NAME",
                        parsedBy(SetupCommands::memberName).orElse(NewNetwork.FOUNDER),
                        "Name of this node")
                .option("--network-name NAME", "Name of the network, in place of the argument")
                .option(
                        "--recovery-file FILE",
                        PATH,
                        "Write the recovery codes to this new file instead of printing them")
                .option("--no-recovery", "Create no recovery codes; this node's key alone controls the network")
                .option(
                        "--threshold N",
                        integer(1, Charter.MAX_KEYHOLDERS).orElse(1),
                        "Number of operators who must sign a directive or an order")
                .usesKey()
                .localOnly()
                .example("home --name oak --recovery-file codes.txt")
                .runs(this::init);
        Command invite = NetworkArguments.withTerms(
                        Command.named("invite", "Create a ticket with which new nodes join"))
                .option(
                        "--guest",
                        "Admit a guest, which can only trade capacity, run Wasm jobs, store public content and relay")
                .option("--uses N", integer(1).orElse(1), "Number of nodes that may join with the ticket")
                .option(
                        "--ttl|--hours DURATION",
                        duration(HOURS).orElse("24h"),
                        "How long the ticket is valid, at most one year")
                .option(
                        "--seed-spore FILE",
                        LOCATION,
                        "Write the ticket and the members' addresses to this file or URL")
                .usesKey()
                .localOnly()
                .example("--labels zone=a --uses 3 --ttl 2h")
                .runs(this::invite);
        Command join = Command.named("join", "Join a network with a ticket")
                .argument("[TICKET]", "The ticket from `network invite`, or - for standard input")
                .option("--ticket-file FILE", PATH, "Read the ticket from this file")
                .option(
                        "--seed-spore FILE-OR-URL",
                        LOCATION,
                        "Read the members' addresses, and the ticket if it has one, from this seed spore")
                .option("--name NAME", "Name of this node. Default: node- and the end of its peer ID")
                .option(
                        "--lend-only",
                        "Only lend capacity: write an owner's policy that refuses all directives and remote commands")
                .usesKey()
                .localOnly()
                .example("--ticket-file ticket.txt --name birch")
                .runs(this::join);
        Command enter = contacting("enter", "Join a network that has admitted this node, without a ticket")
                .alias("join-admitted")
                .example("home.genesis " + NetworkArguments.SOME_ADDRESS)
                .runs(this::enter);
        Command recover = contacting(
                        "recover-network", "Become an operator with recovery codes after the operators' keys are lost")
                .option("--code FILE", PATH, NetworkArguments.CODES)
                .option("--name NAME", TEXT.orElse("recovered"), "Name of this node")
                .topic("Maintenance")
                .example("home.genesis " + NetworkArguments.SOME_ADDRESS + " --code codes.txt")
                .runs(this::recoverNetwork);
        Command genesis = Command.named(
                        "genesis", "Write the genesis document, which identifies the network, to a file")
                .alias("export-genesis")
                .argument("FILE", PATH, "The file to write")
                .example("home.genesis")
                .runs(this::genesis);
        return CommandList.of("network", init, invite, join, enter, recover, genesis)
                .topic("Setup");
    }

    /// Checked before the file for the recovery codes is created.
    private static String memberName(String name) {
        MemberNames.objection(name).ifPresent(objection -> {
            throw new IllegalArgumentException(objection + ".");
        });
        return name;
    }

    private static CommandBuilder contacting(String name, String summary) {
        return Command.named(name, summary)
                .argument("GENESIS-FILE", PATH, "The file that `network genesis` wrote")
                .argument("ADDRESS", parsedBy(Multiaddr::parse), "Address of a member, ending in /p2p/ID")
                .usesKey();
    }

    @Override
    public Collection<String> names(String kind, String command, List<String> before) {
        return NetworkArguments.names(identity, kind);
    }

    private Object init(Arguments arguments) throws Exception {
        String name = arguments.option("--network-name", arguments.word(0, ""));
        if (name.isEmpty()) {
            throw new UsageException("Missing argument NAME.");
        }
        boolean recovery = !arguments.has("--no-recovery");
        String file = arguments.option("--recovery-file", "");
        int threshold = arguments.number("--threshold");
        // The file comes first, so that a mistyped path cannot lose the codes.
        Path codes = file.isEmpty() ? null : NetworkArguments.ownersFile(arguments.path(file));
        OptionalInt requested = arguments.has("--threshold") ? OptionalInt.of(threshold) : OptionalInt.empty();
        NetworkIdentity.Founding founding = identity.init(name, recovery, requested, arguments.text("--name"));
        Map<String, Object> values = describe(founding.network());
        if (threshold > 1) {
            values.put(
                    "threshold",
                    "%d; until `network charter add` has named that many operators, all of them sign"
                            .formatted(threshold));
        }
        if (!recovery) {
            values.put("recovery", "none: anyone who obtains this node's key controls the network permanently");
        } else if (codes != null) {
            NetworkArguments.writeCodes(codes, founding.codes());
            values.put("recovery codes", "in %s; keep them off this host".formatted(codes));
        } else {
            values.put("recovery codes", founding.codes());
            values.put(
                    "recovery",
                    "store each code in a different place; a charter change requires two of this node and the codes");
        }
        return Table.single(values);
    }

    private static Map<String, Object> describe(Network network) {
        Map<String, Object> values = new LinkedHashMap<>();
        values.put("network", network.name());
        values.put("id", network.id());
        values.put("created", network.created().toString());
        values.put("founders", network.founders().stream().map(PeerId::toString).toList());
        values.put("signatures needed", network.threshold());
        return values;
    }

    private Object enter(Arguments a) throws Exception {
        Network network =
                identity.enter(NetworkArguments.document(a.file("GENESIS-FILE")), a.get("ADDRESS", Multiaddr.class));
        return "This node is a member of %s.".formatted(network.name());
    }

    private Object recoverNetwork(Arguments a) throws Exception {
        Network network = identity.recoverNetwork(
                NetworkArguments.document(a.file("GENESIS-FILE")),
                a.get("ADDRESS", Multiaddr.class),
                a.text("--name"),
                NetworkArguments.codes(a));
        return "This node is an operator of %s. Remove the lost operator with `network charter remove`."
                .formatted(network.name());
    }

    private Object genesis(Arguments a) throws Exception {
        Files.write(a.file("FILE"), identity.genesis());
        return "Written to %s; keep it with the recovery codes.".formatted(a.file("FILE"));
    }

    private Object invite(Arguments arguments) throws Exception {
        boolean guest = arguments.has("--guest");
        if (guest && (arguments.has("--access") || arguments.has("--roles"))) {
            throw new UsageException("Option --guest cannot be combined with --access or --roles.");
        }
        String ticket = identity.invite(new Invitation(
                guest ? Access.RESTRICTED : arguments.get("--access", Access.class),
                guest ? List.of(Member.GUEST_ROLE) : NetworkArguments.roles(arguments),
                arguments.pairs("--labels"),
                arguments.number("--uses"),
                arguments.duration("--ttl")));
        String file = arguments.option("--seed-spore", "");
        if (file.isEmpty()) {
            return ticket;
        }
        URI place = SeedSpores.place(file);
        NetworkIdentity.needed(seeds).offer(place, "", ticket);
        return "Written to %s; `network join --seed-spore` reads it from there or from a web server."
                .formatted(place.getScheme().equals("file") ? Path.of(place) : place);
    }

    private Object join(Arguments arguments) throws Exception {
        String ticket = ticket(arguments);
        if (ticket.isBlank()) {
            throw new UsageException("Missing ticket: give TICKET, --ticket-file or --seed-spore.");
        }
        String name = arguments.option("--name", MemberNames.byDefault(host.id()));
        Map<String, Object> values =
                describe(arguments.has("--lend-only") ? joinToLend(ticket, name) : identity.join(ticket, name));
        // A recovered member or an operator keeps its terms, whatever the ticket says.
        identity.member(host.id()).ifPresent(self -> {
            values.put("name", self.name());
            values.put(
                    "access",
                    self.isGuest() ? MembershipTables.GUEST : self.access().text());
            values.put("roles", MembershipTables.roles(self));
            values.put("labels", MembershipTables.labels(self));
        });
        if (arguments.has("--lend-only")) {
            values.put(
                    "policy",
                    "only lends capacity, by %s; set the terms with `market share`".formatted(OwnerPolicy.FILE));
        }
        return Table.single(values);
    }

    /// The policy comes first, so that no directive or order finds the node without it.
    private Network joinToLend(String ticket, String name) throws IOException, IdentityException {
        Path file = home.resolve(OwnerPolicy.FILE);
        if (OwnerPolicy.read(home).isPresent()) {
            if (!TextFile.read(file).equals(LEND_ONLY)) {
                throw new UsageException(
                        "%s has another policy. Delete the file, or omit --lend-only.".formatted(file));
            }
            return identity.join(ticket, name);
        }
        if (identity.network().isPresent()) {
            throw new UsageException("This node is already a member. Write %s, and restart it.".formatted(file));
        }
        AtomicFiles.createFolders(file.getParent());
        AtomicFiles.write(file, LEND_ONLY);
        try {
            return identity.join(ticket, name);
        } finally {
            if (identity.network().isEmpty()) {
                AtomicFiles.delete(file);
            }
        }
    }

    /// The ticket first, for a seed spore may have one too.
    private static String ticket(Arguments arguments) throws IOException {
        String file = arguments.option("--ticket-file", arguments.word(0, "").equals("-") ? "-" : "");
        String ticket = switch (file) {
            case "" -> arguments.word(0, "");
            // One line, so that a person can paste it at a terminal.
            case "-" -> arguments.firstLineOf(file);
            default -> arguments.textOf(file, SeedText.MAX_SIZE).strip();
        };
        String seed = arguments.option("--seed-spore", "");
        return seed.isEmpty() ? ticket : ticket + "\n" + seed(SeedSpores.place(seed));
    }

    private static String seed(URI place) throws IOException {
        return SeedLocation.of(place, "")
                .read()
                .text()
                .orElseThrow(() -> new IOException("There is no seed spore at " + place));
    }
}
