package network.mycelium.ipfs.swarm;

import java.io.IOException;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import network.mycelium.ipfs.NameRecord;
import network.mycelium.ipfs.dht.Contact;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.Table;
import network.mycelium.node.command.ValueType;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// `ipfs public`, `fetch` and `routing`.
@Component
public final class LookupCommands implements CommandGroup {
    private static final String EXAMPLE = "bafybeidggahn2wipuekeqctqaxhawsk3n52gfrklad3drpensr65vlpl2a";
    private static final ValueType ID =
            ValueType.parsedBy((String text) -> PeerId.parse(text.replaceFirst("^/ipns/", "")));

    private final PublicIpfs ipfs;

    @Activate
    public LookupCommands(@Reference PublicIpfs ipfs) {
        this.ipfs = ipfs;
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                        "ipfs",
                        Command.named("public", "Show how this node takes part in the public IPFS network")
                                .access(Access.READ_ONLY)
                                .answers(
                                        "{state, id:text?, mode:text?, reachability:text?, addresses:texts, peers:integer,"
                                                + " connections:integer, records:integer, sent:integer, received:integer, problem:text?}")
                                .runs(_ -> status()),
                        Command.named("fetch", "Download content from members or the public IPFS network, and pin it")
                                .details("If no member has the content, other IPFS nodes learn its CID.")
                                .argument("PATH", "A CID, or a path below one: /ipfs/CID/NAME or /ipns/KEY/NAME")
                                .option("--name NAME", "A name for the pin")
                                .example(EXAMPLE + " --name photos")
                                .runs(this::fetch),
                        routing())
                .topic(PublishCommands.TOPIC);
    }

    private Command routing() {
        return Command.named("routing", "Look up providers, peers and names in the DHT")
                .option(
                        "--timeout TIME",
                        ValueType.duration(ChronoUnit.SECONDS)
                                .between("1s", "10m")
                                .orElse("1m"),
                        "When to give up")
                .subcommand(Command.named("findprovs", "List the IPFS nodes that provide a CID")
                        .argument("CID", ValueType.parsedBy((String text) -> Cid.parse(text)), "The content")
                        .option(
                                "--num-providers N",
                                ValueType.integer(1, 100).orElse(20),
                                "Stop at this many providers")
                        .example(EXAMPLE + " --num-providers 1")
                        .runs(this::findProviders))
                .subcommand(Command.named("findpeer", "List the addresses of an IPFS node")
                        .argument("ID", ID, "Its peer ID")
                        .example("12D3KooWKudojFn6pff7Kah2Mkem3jtFfcntpG9X3QBNiggsYxK2")
                        .runs(this::findPeer))
                .subcommand(Command.named("resolve", "Show the path that the DHT's record of an IPNS name points to")
                        .argument("NAME", ID, "The IPNS name")
                        .example("k51qzi5uqu5dlvj2baxnqndepeb86cbk3ng7n3i46uzyxzyqj2xjonzllnv0v8")
                        .runs(this::resolve))
                .build();
    }

    private Table status() {
        Optional<PublicHost> host = ipfs.running().map(PublicIpfs.Running::host);
        Map<String, Object> facts = new LinkedHashMap<>();
        facts.put("state", host.map(LookupCommands::state).orElse("off"));
        facts.put("id", host.map(h -> h.host().id().toString()));
        facts.put("mode", host.map(h -> h.isServer() ? "server" : "client"));
        facts.put("reachability", host.map(h -> h.reachability().name().toLowerCase(Locale.ROOT)));
        facts.put("addresses", texts(host.map(PublicHost::addresses).orElse(List.of())));
        facts.put("peers", host.map(h -> h.dht().peers()).orElse(0));
        facts.put("connections", host.map(h -> h.host().connections().size()).orElse(0));
        facts.put("records", host.map(h -> h.dht().storedRecords()).orElse(0));
        facts.put("sent", host.map(h -> h.exchange().sent()).orElse(0L));
        facts.put("received", host.map(h -> h.exchange().received()).orElse(0L));
        facts.put("problem", ipfs.startFailure().or(() -> host.flatMap(PublicHost::joinFailure)));
        return Table.single(facts);
    }

    private static String state(PublicHost host) {
        if (host.joinFailure().isPresent()) {
            return "disconnected";
        }
        return host.hasJoined() ? "connected" : "connecting";
    }

    private static List<String> texts(List<Multiaddr> addresses) {
        return addresses.stream().map(Multiaddr::toString).toList();
    }

    private Object fetch(Arguments a) throws IOException {
        // People copy the address of a gateway from their browser.
        String path = a.text("PATH").replaceFirst("^https?://[^/]+(?=/ip[fn]s/)", "");
        Cid root = ipfs.host().exchange().pin(path, a.option("--name", ""));
        return new Shown("Pinned %s.".formatted(root), Map.of("cid", root.toString()));
    }

    private Object findProviders(Arguments a) throws IOException {
        List<Contact> found = new CopyOnWriteArrayList<>();
        ipfs.host()
                .dht()
                .providers(a.get("CID", Cid.class), a.number("--num-providers"), a.duration("--timeout"), found::add);
        Table table = Table.of("peer", "addresses");
        found.forEach(provider -> table.row(provider.id().toString(), texts(provider.addresses())));
        return table;
    }

    private Object findPeer(Arguments a) throws IOException {
        PeerId peer = a.get("ID", PeerId.class);
        List<String> found = texts(ipfs.host().dht().findPeer(peer, a.duration("--timeout")));
        if (found.isEmpty()) {
            throw new IOException("The DHT has no address of %s.".formatted(peer));
        }
        return new Shown(String.join("\n", found), Map.of("addresses", found));
    }

    private Object resolve(Arguments a) throws IOException {
        PeerId name = a.get("NAME", PeerId.class);
        NameRecord record = ipfs.host()
                .names()
                .lookUp(name, a.duration("--timeout"))
                .orElseThrow(() -> new IOException(
                        "The DHT has no valid record of %s.".formatted(new Publication.Name(name).path())));
        return new Shown(record.value(), Map.of("path", record.value()));
    }
}
