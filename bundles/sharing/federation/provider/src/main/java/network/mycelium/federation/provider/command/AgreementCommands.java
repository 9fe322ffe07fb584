package network.mycelium.federation.provider.command;

import java.io.IOException;
import java.io.PrintStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import network.mycelium.federation.core.Agreement;
import network.mycelium.federation.core.Answer;
import network.mycelium.federation.core.Export;
import network.mycelium.federation.core.Isolation;
import network.mycelium.federation.core.Level;
import network.mycelium.federation.core.Limits;
import network.mycelium.federation.core.Names;
import network.mycelium.federation.core.Offer;
import network.mycelium.federation.core.Side;
import network.mycelium.federation.core.Terms;
import network.mycelium.federation.core.Token;
import network.mycelium.federation.provider.agreement.Choices;
import network.mycelium.federation.provider.agreement.Negotiation;
import network.mycelium.federation.provider.agreement.OwnAgreement;
import network.mycelium.federation.provider.content.ExportedContent;
import network.mycelium.federation.provider.node.FederationComponent;
import network.mycelium.federation.provider.node.FederationNode;
import network.mycelium.federation.provider.stream.StartingService;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandBuilder;
import network.mycelium.node.command.CommandException;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Confirmation;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.ValueType;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.component.annotations.ReferenceCardinality;
import org.osgi.service.component.annotations.ReferencePolicy;

/// The commands that make and change agreements.
@Component(service = CommandGroup.class)
public final class AgreementCommands extends FederationCommandGroup {
    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile FederationComponent component;

    @Reference(cardinality = ReferenceCardinality.OPTIONAL, policy = ReferencePolicy.DYNAMIC)
    volatile ExportedContent content;

    @Reference
    NetworkIdentity identity;

    private final Supplier<FederationNode> source;

    public AgreementCommands() {
        source = () -> StartingService.await(identity, () -> component).federation();
    }

    /// Without OSGi.
    public AgreementCommands(FederationNode federation) {
        source = () -> federation;
    }

    @Override
    FederationNode federation() {
        return source.get();
    }

    @Override
    public CommandList commands() {
        List<Command> all = new ArrayList<>(negotiation());
        all.addAll(changes());
        return CommandList.of(SCOPE, all);
    }

    private List<Command> negotiation() {
        ValueType name = ValueType.parsedBy(text -> Names.label("network name", text));
        return List.of(
                withLife(withExports(Command.named("offer", "Create an offer of an agreement for another network")))
                        .details("The offer grants nothing. It can be used once, within seven days.")
                        .option("--level LEVEL", LEVEL, "Highest level to allow; the default is service-access")
                        .option("--terms FILE", "Text that both networks sign; - reads standard input")
                        .usesKey()
                        .answers("{offer}")
                        .example("--level service-access --export service/shop")
                        .runs(this::offer),
                withLife(withExports(Command.named("accept", "Sign this network's half of an offered agreement")))
                        .details("Send the printed answer to the offering network, which confirms it.")
                        .argument("OFFER", "The offer, a file that contains it, or - for standard input")
                        .requiredOption("--as NAME", name, "Name for the other network, a DNS label")
                        .option("--level LEVEL", LEVEL, "Highest level to allow; the default is the offered one")
                        .option("--yes", "Sign the offer's terms without a question")
                        .usesKey()
                        .answers("{name, network, status, answer}")
                        .example("offer.txt --as acme")
                        .runs(this::accept),
                Command.named("confirm", "Sign this network's half of an agreement that it offered")
                        .argument("ANSWER", "The answer, a file that contains it, or - for standard input")
                        .requiredOption("--as NAME", name, "Name for the other network, a DNS label")
                        .usesKey()
                        .answers("{name, network, status}")
                        .example("answer.txt --as bob")
                        .runs(this::confirm));
    }

    private List<Command> changes() {
        return List.of(
                withExports(change("update", "Change the level, exports or limits of an agreement"))
                        .details("It also lists the network's present bridges and their addresses.")
                        .option("--level LEVEL", LEVEL, "Highest level to allow")
                        .option("--unexport EXPORT...", EXPORT, "What to stop sharing")
                        .example("bob --export service/search --bandwidth 10M")
                        .runs(this::update),
                withLife(change("renew", "Extend this network's half of an agreement"))
                        .details("The other network renews its own half.")
                        .example("bob --valid 30d")
                        .runs(this::renew),
                change("suspend", "Stop an agreement until it is resumed")
                        .details("One operator suffices, whatever the charter requires. Open streams are reset.")
                        .example("bob")
                        .runs(a -> {
                            OwnAgreement own = agreement(a);
                            federation().signer.suspend(own);
                            federation().wake();
                            return "The agreement with %1$s is suspended. `federation resume %1$s` lifts that."
                                    .formatted(own.name());
                        }),
                change("resume", "Lift the suspension of an agreement")
                        .details("It requires the same approval as a new agreement.")
                        .example("bob")
                        .runs(a -> {
                            OwnAgreement own = agreement(a);
                            federation().signer.resume(own);
                            return told(own.partner());
                        }),
                change("revoke", "End an agreement")
                        .details("Open streams are reset. While the revocation awaits approval, the agreement is"
                                + " suspended.")
                        .example("bob")
                        .runs(this::revoke),
                Command.named("isolation", "Set the network's isolation mode")
                        .details("The mode strict allows no agreements, controlled is the default, and permissive"
                                + " also lets any network discover the given exports.")
                        .argument("MODE", ValueType.keyword(Isolation.Mode.class), "The new mode")
                        .option("--export EXPORT...", EXPORT, "A service or namespace that any network may discover")
                        .usesKey()
                        .answers("text")
                        .example("permissive --export service/shop")
                        .runs(a -> {
                            federation()
                                    .signer
                                    .isolate(
                                            new Isolation(a.get("MODE", Isolation.Mode.class), exports(a, "--export")));
                            return told(Isolation.KEY);
                        }));
    }

    private static CommandBuilder change(String name, String summary) {
        return Command.named(name, summary)
                .argument("NETWORK", NETWORK_HELP)
                .usesKey()
                .answers("text");
    }

    private Choices choices(Arguments a, Level usual) throws IOException {
        var choices = new Choices(level(a, usual), exports(a, "--export"), limits(a, Limits.DEFAULT), life(a));
        checkContent(choices.exports());
        return choices;
    }

    private void checkContent(List<Export> exports) throws IOException {
        ExportedContent there = content;
        if (there != null) {
            there.check(exports);
        }
    }

    private Shown offer(Arguments a) throws IdentityException, IOException {
        Terms terms = a.has("--terms") ? new Terms(a.textOf(a.text("--terms"), 4 * Terms.MAX_BYTES)) : Terms.NONE;
        String offer = federation().negotiation.offer(choices(a, Level.SERVICE_ACCESS), terms);
        return new Shown(offer, Map.of("offer", offer));
    }

    private static String token(Arguments a, String argument) throws IOException {
        String given = a.text(argument);
        return Token.isToken(given) ? given : Token.extract(a.textOf(given, 2 * Token.MAX_CHARACTERS));
    }

    private Shown accept(Arguments a, PrintStream out) throws IdentityException, IOException, CommandException {
        String token = token(a, "OFFER");
        Offer offer = federation().negotiation.read(token);
        Side side = offer.side();
        if (!offer.terms().isEmpty()) {
            Confirmation.require(
                    "Accepting signs these terms (SHA-256 %s):\n%s"
                            .formatted(
                                    offer.terms().hash(),
                                    offer.terms().text().indent(2).stripTrailing()),
                    a,
                    out);
        }
        Negotiation.Accepted accepted =
                federation().negotiation.accept(token, a.text("--as"), choices(a, side.level()));
        Map<String, Object> fields = fields(accepted.agreement());
        fields.put("answer", accepted.answer());
        return new Shown(
                "%s\n%s\nSend this answer to the other network, for `federation confirm`:\n%s"
                        .formatted(describe(offer.networkName(), side), fields.get("status"), accepted.answer()),
                fields);
    }

    private Shown confirm(Arguments a) throws IdentityException, IOException {
        String token = token(a, "ANSWER");
        Map<String, Object> fields = fields(federation().negotiation.confirm(token, a.text("--as")));
        Answer answer = Answer.parse(Token.ANSWER.decode(token));
        return new Shown(describe(answer.networkName(), answer.side()) + "\n" + fields.get("status"), fields);
    }

    private static String describe(String name, Side side) {
        return "The network %s (%s) allows %s and exports %s."
                .formatted(
                        name,
                        side.network(),
                        side.level().text(),
                        side.exports().isEmpty() ? "nothing" : String.join(", ", texts(side.exports())));
    }

    private Map<String, Object> fields(Agreement half) {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("name", half.name());
        fields.put("network", half.partner());
        fields.put("status", told(half.partner()));
        return fields;
    }

    private String update(Arguments a) throws IdentityException, IOException {
        OwnAgreement own = agreement(a);
        Level level = level(a, own.agreement().own().level());
        List<Export> exports = new ArrayList<>(own.agreement().own().exports());
        for (Export removed : exports(a, "--unexport")) {
            if (!exports.remove(removed)) {
                throw new IllegalArgumentException("%s is not exported to %s; `federation show %2$s` lists the exports."
                        .formatted(removed, own.name()));
            }
        }
        List<Export> added = exports(a, "--export");
        Choices.check(level, added);
        checkContent(added);
        exports.addAll(added);
        federation()
                .signer
                .update(own, level, exports, limits(a, own.agreement().limits()));
        return told(own.partner());
    }

    private String renew(Arguments a) throws IdentityException, IOException {
        OwnAgreement own = agreement(a);
        Instant end = federation().signer.renew(own, life(a));
        return "This network's half is valid until %s.\n%s".formatted(end, told(own.partner()));
    }

    private String revoke(Arguments a) throws IdentityException {
        OwnAgreement own = agreement(a);
        boolean stopped = federation().signer.revoke(own);
        String told = told(own.partner());
        if (agreement(a).agreement().revoked()) {
            return "The agreement with %s is revoked.".formatted(own.name());
        }
        return stopped ? told + "\nUntil then, the agreement is suspended." : told;
    }
}
