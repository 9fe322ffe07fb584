package network.mycelium.telemetry.provider.notify;

import static network.mycelium.node.command.ValueType.KEY_VALUE;
import static network.mycelium.node.command.ValueType.PATH;

import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.NetworkIdentity;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.Arguments;
import network.mycelium.node.command.Command;
import network.mycelium.node.command.CommandException;
import network.mycelium.node.command.CommandGroup;
import network.mycelium.node.command.CommandList;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.UsageException;
import network.mycelium.node.command.ValueType;
import network.mycelium.support.json.FieldException;
import network.mycelium.telemetry.channel.Notification;
import network.mycelium.telemetry.channel.NotifiedAlert;
import network.mycelium.telemetry.channel.Severity;
import network.mycelium.telemetry.provider.cluster.Members;
import network.mycelium.telemetry.provider.notify.DeliveryAttempt.Result;
import network.mycelium.telemetry.series.Labels;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/// `alert channel`, `alert channels` and `alert test`.
@Component
public final class ChannelCommands implements CommandGroup {
    /// The options whose text is the field of the same name.
    private static final List<String> PLAIN = List.of(
            "webhook alertmanager mail type smtp from tls user secret severity after repeat quiet zone quiet-except"
                    .split(" "));

    private final ChannelQueues dispatcher;
    private final StatusProtocol protocol;
    private final Members members;

    @Activate
    public ChannelCommands(@Reference NotifierComponent notifier, @Reference Members members) {
        this(notifier.dispatcher, notifier.protocol, members);
    }

    ChannelCommands(ChannelQueues dispatcher, StatusProtocol protocol, Members members) {
        this.dispatcher = dispatcher;
        this.protocol = protocol;
        this.members = members;
    }

    @Override
    public CommandList commands() {
        return CommandList.of(
                "alert",
                channelCommand(),
                Command.named("channels", "List the alert channels, with their last delivery and last error")
                        .access(Access.READ_ONLY)
                        .answers(ChannelReport.SHAPE)
                        .runs(_ -> list()),
                Command.named("test", "Test a channel by sending it an alert from this node")
                        .details("The test ignores the channel's filters and quiet hours, and is not retried.")
                        .argument("NAME", "The channel to test")
                        .access(Access.STANDARD)
                        .answers("text")
                        .example("ops")
                        .runs(a -> test(a.text("NAME"))));
    }

    private Command channelCommand() {
        ValueType severity = ValueType.keyword(Severity.class);
        return Command.named("channel", "Create, replace or remove a channel that receives the network's alerts")
                .details("Give one of --webhook, --alertmanager, --mail, --type and --remove."
                        + " The path and the query of a URL are stored encrypted, and are never shown.")
                .argument("NAME", "The channel's name")
                .option("--webhook URL", "Post Alertmanager's webhook payload to this URL")
                .option("--alertmanager URL", "Forward alerts to the Alertmanager at this URL")
                .option("--mail ADDRESS", "Send mail to this address")
                .option("--smtp HOST:PORT", "The mail server")
                .option("--from ADDRESS", "The sender. Default: the user if that is an address, or else the recipient")
                .option(
                        "--tls MODE",
                        ValueType.keyword("starttls", "implicit", "none"),
                        "Encryption of mail. Default: implicit on port 465, and starttls on other ports")
                .option("--ca-file FILE", PATH, "Trust only the certificate authorities in this PEM file")
                .option("--user USER", "The login. Default: the sender for mail, and a bearer token for HTTP")
                .option("--secret SECRET", "The name of the network's secret that has the password or token")
                .option("--secret-file FILE", PATH, "Set that secret to the first line of a file, or of - for input")
                .option("--severity SEVERITY", severity, "The lowest severity to send. Default: info")
                .option("--match MATCHER...", "Send only alerts with a matching label, such as team=db or node=~e.*")
                .option("--after DURATION", "Send an alert only after it has fired unacknowledged for this long")
                .option("--repeat DURATION", "The interval at which firing alerts are sent again. Default: 4h")
                .option("--no-resolved", "Send nothing when an alert resolves")
                .option("--quiet FROM-TO", "Daily hours in which notifications wait, such as 22:00-07:00")
                .option("--zone ZONE", "The time zone of the quiet hours, such as Europe/Oslo")
                .option(
                        "--quiet-except SEVERITY",
                        severity.or("none"),
                        "The lowest severity that is sent during quiet hours. Default: critical")
                .option("--type COMPONENT", "Deliver through the AlertChannel service of this component")
                .option("--set KEY=VALUE...", KEY_VALUE, "A setting for --type")
                .option("--remove", "Remove the channel")
                .usesKey()
                .answers("text")
                .example("ops --webhook https://chat.example.org/hook")
                .example("boss --mail boss@example.org --smtp mail.example.org:587 --secret smtp --after 30m")
                .example("ops --remove")
                .runs(a -> a.has("--remove") ? remove(a) : set(a));
    }

    private NetworkChannels network() {
        return NetworkIdentity.needed(dispatcher.network().orElse(null));
    }

    private String set(Arguments a) throws IOException, IdentityException {
        NetworkChannels channels = network();
        String name = a.text("NAME");
        try {
            ChannelFields.Draft draft = ChannelFields.parse(name, fields(a));
            channels.set(draft, secret(a));
            return channels.outcome(name, draft.channel().config().getSecret());
        } catch (FieldException e) {
            String message = e.getMessage().replaceFirst("^ca:", "ca-file:");
            throw new UsageException(message.matches("(?s)[a-z].*") ? "Invalid --" + message : message, e);
        }
    }

    private static Map<String, Object> fields(Arguments a) throws IOException {
        Map<String, Object> fields = new LinkedHashMap<>();
        PLAIN.stream().filter(name -> a.has("--" + name)).forEach(name -> fields.put(name, a.text("--" + name)));
        if (a.has("--match")) {
            fields.put("match", a.all("--match"));
        }
        if (a.has("--set")) {
            fields.put("set", a.pairs("--set"));
        }
        if (a.has("--no-resolved")) {
            fields.put("no-resolved", true);
        }
        if (a.has("--ca-file")) {
            fields.put("ca", a.textOf(a.text("--ca-file"), ChannelFields.MAX_CERTIFICATES));
        }
        return fields;
    }

    private static Optional<String> secret(Arguments a) throws IOException {
        if (!a.has("--secret-file")) {
            return Optional.empty();
        }
        if (a.option("--secret", "").isEmpty()) {
            throw new UsageException("The option --secret-file requires --secret, which names the secret.");
        }
        String value = a.firstLineOf(a.text("--secret-file"));
        if (value.isEmpty()) {
            throw new UsageException("Invalid --secret-file: its first line is empty.");
        }
        return Optional.of(value);
    }

    private String remove(Arguments a) throws IOException, IdentityException, CommandException {
        NetworkChannels channels = network();
        String name = a.text("NAME");
        if (!fields(a).isEmpty() || a.has("--secret-file")) {
            throw new UsageException("The option --remove takes no other options.");
        }
        String secret = channels.invalid().contains(name)
                ? ""
                : existing(channels, name).config().getSecret();
        channels.remove(name);
        return channels.outcome(name, "")
                + (secret.isEmpty()
                        ? ""
                        : "\nThe secret is kept; `container secret remove " + secret + "` removes it.");
    }

    private static Channel existing(NetworkChannels channels, String name) throws CommandException {
        return channels.find(name)
                .orElseThrow(() -> new CommandException(
                        1, "There is no channel %s. `alert channels` lists the channels.".formatted(name)));
    }

    private Shown list() throws InterruptedException {
        Members.Peer self = members.self();
        return ChannelReport.of(
                dispatcher.network().map(NetworkChannels::all).orElse(List.of()),
                members.all().stream().filter(Members.Peer::alive).toList(),
                member -> member.id().equals(self.id()) ? dispatcher.statuses() : protocol.ask(member.id()));
    }

    private String test(String name) throws CommandException, InterruptedException {
        NetworkChannels channels = network();
        Channel channel = existing(channels, name);
        Labels group = Labels.of("alertname", "TestAlert");
        Labels labels = group.with(Labels.NODE, members.self().name()).with(Severity.LABEL, Severity.INFO.text());
        var alert = new NotifiedAlert(
                labels,
                Map.of("summary", "This is a test of the alert channel " + name + "."),
                true,
                Instant.now().truncatedTo(ChronoUnit.MILLIS),
                Optional.empty(),
                "%016x".formatted(labels.hashCode()));
        Result result = dispatcher.test(channels, channel, new Notification("{}:" + group, group, List.of(alert)));
        if (!result.delivered()) {
            throw new CommandException(1, "The test alert was not delivered. " + result.error());
        }
        return "Delivered a test alert to " + name + ".";
    }

    @Override
    public Collection<String> names(String kind, String command, List<String> before) {
        return kind.equals("NAME")
                ? dispatcher.channels().stream().map(policy -> policy.name()).toList()
                : List.of();
    }
}
