package network.mycelium.ipfs.swarm;

import java.io.IOException;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mycelium.identity.IdentityException;
import network.mycelium.ipfs.swarm.PublicationStates.Stage;
import network.mycelium.ipfs.swarm.PublicationStates.State;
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

/// `ipfs publish`, `unpublish` and `published`.
@Component
public final class PublishCommands implements CommandGroup {
    static final String TOPIC = "Public IPFS";

    private static final ValueType PUBLICATION = ValueType.parsedBy(Publication::parse);
    private static final String PATH_HELP = "A CID, or /ipns/KEY";

    private final PublicIpfs ipfs;

    @Activate
    public PublishCommands(@Reference PublicIpfs ipfs) {
        this.ipfs = ipfs;
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                        "ipfs",
                        Command.named("publish", "Make content or an IPNS name readable outside the network")
                                .details("Everyone can then read all blocks under the CID. Publishing a name does not"
                                        + " publish the content that it points to.")
                                .argument("PATH", PUBLICATION, PATH_HELP)
                                .option("--no-wait", "Do not wait for the first announcement")
                                .usesKey()
                                .example("bafybeidggahn2wipuekeqctqaxhawsk3n52gfrklad3drpensr65vlpl2a")
                                .runs(this::publish),
                        Command.named("unpublish", "Stop serving and announcing content or an IPNS name")
                                .argument("PATH", PUBLICATION, PATH_HELP)
                                .usesKey()
                                .example("bafybeidggahn2wipuekeqctqaxhawsk3n52gfrklad3drpensr65vlpl2a")
                                .runs(this::unpublish),
                        Command.named("published", "List the public content and names, with their state on this node")
                                .access(Access.READ_ONLY)
                                .answers("[path, state, servers:integer, announced:time?, problem:text?]")
                                .runs(_ -> list()))
                .topic(TOPIC);
    }

    private Set<Publication> marked() throws IOException {
        return ipfs.marks()
                .all()
                .orElseThrow(() -> new IOException("The network's statements are not loaded yet. Retry."));
    }

    private Object publish(Arguments a) throws IOException, IdentityException, InterruptedException {
        Publication what = a.get("PATH", Publication.class);
        ipfs.check(what);
        Optional<String> proposed =
                marked().contains(what) ? Optional.empty() : ipfs.marks().set(what, true);
        if (proposed.isPresent()) {
            return shown(what, "proposed", proposed.get());
        }
        ipfs.follow();
        if (ipfs.running().isEmpty()) {
            return shown(
                    what,
                    "off",
                    "Marked %s as public. Only nodes with the setting bootstrap serve it; this node has none."
                            .formatted(what.path()));
        }
        Publisher publisher = ipfs.running().get().publisher();
        publisher.repeat(what);
        Optional<String> offline = ipfs.host().joinFailure().map(why -> "No DHT server responds: " + why);
        State state = publisher
                .states()
                .awaitOutcome(what, a.has("--no-wait") || offline.isPresent() ? Duration.ZERO : DhtClient.TIMEOUT)
                .orElseThrow(() -> new IOException("%s was unpublished meanwhile.".formatted(what.path())));
        return shown(
                what,
                state.stage().text(),
                state.stage() == Stage.ANNOUNCED
                        ? "Published %s.".formatted(what.path())
                        : "Marked %s as public, but it is not announced yet. %s"
                                .formatted(
                                        what.path(),
                                        state.problem().or(() -> offline).orElse("See `ipfs published`.")));
    }

    private static Shown shown(Publication what, String state, String text) {
        return new Shown(text, Map.of("path", what.path(), "state", state));
    }

    private Object unpublish(Arguments a) throws IOException, IdentityException {
        Publication what = a.get("PATH", Publication.class);
        List<Publication> matching = marked().stream().filter(what::matches).toList();
        if (matching.isEmpty()) {
            throw new IOException(
                    "%s is not published. `ipfs published` lists the published roots.".formatted(what.path()));
        }
        List<String> proposed = new ArrayList<>();
        for (Publication one : matching) {
            ipfs.marks().set(one, false).ifPresent(proposed::add);
        }
        ipfs.follow();
        return proposed.isEmpty()
                ? shown(
                        what,
                        "unpublished",
                        "Unpublished %s. Copies outside the network remain.".formatted(what.path()))
                : shown(what, "proposed", String.join("\n", proposed));
    }

    private Table list() throws IOException {
        Map<Publication, State> states = ipfs.running()
                .map(running -> running.publisher().states().all())
                .orElse(Map.of());
        Table table = Table.of("path", "state", "servers", "announced", "problem");
        for (Publication what : marked()) {
            Optional<State> state = Optional.ofNullable(states.get(what));
            table.row(
                    what.path(),
                    state.map(State::stage)
                            .map(Stage::text)
                            .orElse(ipfs.running().isEmpty() ? "off" : Stage.FETCHING.text()),
                    state.map(State::servers).orElse(0),
                    state.flatMap(State::announced).map(time -> time.truncatedTo(ChronoUnit.SECONDS)),
                    state.flatMap(State::problem));
        }
        return table;
    }
}
