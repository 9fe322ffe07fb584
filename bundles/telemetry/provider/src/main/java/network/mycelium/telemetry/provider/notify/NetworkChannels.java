package network.mycelium.telemetry.provider.notify;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.mycelium.identity.SealedStatements.SECRET;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import network.mycelium.component.DesiredKind;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.SealedStatements;
import network.mycelium.identity.SealedStatements.Readers;
import network.mycelium.identity.Statement;
import network.mycelium.identity.Statements;
import network.mycelium.node.command.Access;
import network.mycelium.support.json.FieldException;
import network.mycelium.support.protobuf.StrictParser;
import network.mycelium.telemetry.channel.DeliveryException;
import network.mycelium.telemetry.channel.Receiver;
import network.mycelium.telemetry.core.wire.ChannelConfig;
import network.mycelium.telemetry.provider.notify.ChannelFields.Draft;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/// Stores each channel as a statement, and its URL as a sealed one. It exists while the node is in a network.
/// Thread-safe.
@Component(
        service = {NetworkChannels.class, DesiredKind.class},
        property = "mycelium.network=optional")
public final class NetworkChannels implements DesiredKind {
    static final String KIND = "alert-channel";
    /// A channel takes up to two of an operator's 256 statements.
    static final int MAX_CHANNELS = 32;

    private static final Logger LOG = System.getLogger(NetworkChannels.class.getName());
    private static final Duration FOREVER = Duration.ofDays(36_500);
    private static final Duration TOMBSTONE = Duration.ofSeconds(1);
    private static final Readers READERS = new Readers(Access.STANDARD, List.of(), Map.of());

    /// @param invalid the names of the statements that this release cannot read
    private record View(long version, List<Channel> channels, List<String> invalid) {}

    private final Statements statements;
    private final SealedStatements sealed;
    private final AutoCloseable listening;
    private final AtomicLong version = new AtomicLong();
    private volatile View view = new View(-1, List.of(), List.of());
    private volatile Runnable listener = () -> {};

    @Activate
    public NetworkChannels(@Reference Statements statements, @Reference SealedStatements sealed) {
        this.statements = statements;
        this.sealed = sealed;
        listening = statements.listen(statement -> {
            if (statement.kind().equals(KIND) || statement.kind().equals(SECRET)) {
                version.incrementAndGet();
                listener.run();
            }
        });
    }

    @Deactivate
    void deactivate() throws Exception {
        listening.close();
    }

    /// Sets the one listener that is called when a channel or a secret changes.
    void listen(Runnable changed) {
        listener = changed;
    }

    /// Ordered by name.
    List<Channel> all() {
        return view().channels;
    }

    List<String> invalid() {
        return view().invalid;
    }

    Optional<Channel> find(String name) {
        return all().stream().filter(channel -> channel.name().equals(name)).findFirst();
    }

    private View view() {
        long current = version.get();
        View known = view;
        if (known.version == current) {
            return known;
        }
        List<Channel> channels = new ArrayList<>();
        List<String> invalid = new ArrayList<>();
        for (Statement statement : statements.of(KIND)) {
            try {
                if (statement.body().length > 0) {
                    var parser = new StrictParser<>(ChannelConfig.getDescriptor(), ChannelConfig.parser());
                    channels.add(Channel.of(statement.key(), parser.parse(statement.body())));
                }
            } catch (RuntimeException e) {
                LOG.log(Level.WARNING, "the alert channel {0} is invalid: {1}", statement.key(), e);
                invalid.add(statement.key());
            }
        }
        known = new View(current, List.copyOf(channels), List.copyOf(invalid));
        view = known;
        return known;
    }

    /// Adds the secrets to a channel. It may wait for other members.
    Receiver receiver(Channel channel) throws DeliveryException {
        Map<String, String> settings = new HashMap<>(channel.config().getSettingsMap());
        String secret = channel.config().getSecret();
        try {
            if (channel.hasSealedUrl()) {
                String url = read(urlKey(channel.name()));
                // The two statements arrive separately, and one server's token must not reach another server.
                if (!ChannelUrls.masked(ChannelUrls.parse(url)).equals(channel.target())) {
                    throw new DeliveryException("The channel's URL is being changed. See `network proposals`.");
                }
                settings.put(Channel.URL, url);
            }
            // A file with a password usually ends with a line break.
            return new Receiver(
                    channel.name(),
                    settings,
                    secret.isEmpty()
                            ? Optional.empty()
                            : Optional.of(read(secret).replaceFirst("\\r?\\n\\z", "")));
        } catch (IdentityException e) {
            throw new DeliveryException(e.getMessage(), false, e);
        }
    }

    private String read(String key) throws IdentityException {
        return new String(sealed.read(SECRET, key), UTF_8);
    }

    /// The name of a secret that a deployment mounts has no slash, so no container can read this one.
    private static String urlKey(String name) {
        return KIND + "/" + name;
    }

    private boolean hasSecret(String key) {
        return sealed.of(SECRET).stream().anyMatch(statement -> statement.key().equals(key));
    }

    /// Creates or replaces a channel.
    ///
    /// @param secret a new value for the secret that the channel names
    void set(Draft draft, Optional<String> secret) throws IdentityException {
        check(draft, secret.isPresent());
        if (secret.isPresent()) {
            String key = draft.channel().config().getSecret();
            sealed.publish(
                    SECRET, key, secret.get().getBytes(UTF_8), hasSecret(key) ? sealed.readers(SECRET, key) : READERS);
        }
        publish(draft, statements.find(KIND, draft.channel().name()));
    }

    private void check(Draft draft, boolean bringsSecret) {
        Channel channel = draft.channel();
        Optional<Channel> old = find(channel.name());
        if (old.isEmpty() && all().size() >= MAX_CHANNELS) {
            throw new FieldException("", "A network has at most %d channels. Remove one.".formatted(MAX_CHANNELS));
        }
        if (channel.hasSealedUrl()
                && draft.url().isEmpty()
                && !old.map(Channel::target).orElse("").equals(channel.target())) {
            throw new FieldException(channel.type(), "no URL is stored for \"/...\"; give the whole URL");
        }
        String secret = channel.config().getSecret();
        if (!secret.isEmpty() && !bringsSecret && !hasSecret(secret) && !statements.waits(SECRET, secret)) {
            // The name is not repeated, because it may be a password by mistake.
            throw new FieldException(
                    "secret",
                    "the network has no secret of this name; create it with --secret-file or `container secret set`");
        }
    }

    private void publish(Draft draft, Optional<Statement> read) throws IdentityException {
        Channel channel = draft.channel();
        if (draft.url().isPresent()) {
            sealed.publish(SECRET, urlKey(channel.name()), draft.url().get().getBytes(UTF_8), READERS);
        }
        statements.publish(KIND, channel.name(), channel.config().toByteArray(), FOREVER, read);
        version.incrementAndGet();
        if (!channel.hasSealedUrl()) {
            withdrawUrl(channel.name());
        }
    }

    void remove(String name) throws IdentityException {
        remove(name, statements.find(KIND, name));
    }

    private void remove(String name, Optional<Statement> read) throws IdentityException {
        statements.publish(KIND, name, new byte[0], TOMBSTONE, read);
        version.incrementAndGet();
        withdrawUrl(name);
    }

    private void withdrawUrl(String name) throws IdentityException {
        if (hasSecret(urlKey(name))) {
            sealed.withdraw(SECRET, urlKey(name));
        }
    }

    /// Whether the last change is in effect, or which of its statements need more signatures.
    String outcome(String name, String secret) {
        var text = new StringBuilder(statements.told(KIND, name));
        for (String key : List.of(urlKey(name), secret)) {
            if (statements.waits(SECRET, key)) {
                text.append('\n').append(statements.told(SECRET, key));
            }
        }
        return text.toString();
    }

    @Override
    public String name() {
        return "alert-channels";
    }

    @Override
    public String statement() {
        return KIND;
    }

    @Override
    public String key(String part) {
        return part;
    }

    @Override
    public Map<String, Map<String, Object>> present() {
        Map<String, Map<String, Object>> present = new TreeMap<>();
        all().forEach(channel -> present.put(channel.name(), ChannelFields.of(channel)));
        return present;
    }

    @Override
    public Change change(String part, Map<String, Object> fields) throws IdentityException {
        Optional<Statement> read = statements.find(KIND, part);
        Draft draft = ChannelFields.parse(part, fields);
        check(draft, false);
        Channel channel = draft.channel();
        Optional<Channel> old = find(part);
        Map<String, Object> after = ChannelFields.of(channel);
        if (draft.url().isPresent()
                && old.map(Channel::target).orElse("").equals(channel.target())
                && !(hasSecret(urlKey(part))
                        && read(urlKey(part)).equals(draft.url().get()))) {
            after.put(channel.type(), channel.target() + " (changed)");
        }
        return new Change(old.map(ChannelFields::of), Optional.of(after), _ -> {
            // Earlier parts of the file count towards the limit.
            check(draft, false);
            publish(draft, read);
        });
    }

    @Override
    public Change removal(String part) {
        Optional<Statement> read = statements.find(KIND, part);
        return new Change(find(part).map(ChannelFields::of), Optional.empty(), _ -> remove(part, read));
    }
}
