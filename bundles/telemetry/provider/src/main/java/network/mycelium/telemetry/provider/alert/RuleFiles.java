package network.mycelium.telemetry.provider.alert;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import network.mycelium.component.Change;
import network.mycelium.component.DesiredKind;
import network.mycelium.identity.IdentityException;
import network.mycelium.identity.Statement;
import network.mycelium.identity.Statements;
import network.mycelium.support.json.Fields;
import network.mycelium.telemetry.core.alert.BuiltInRules;
import network.mycelium.telemetry.core.alert.RuleFile;
import network.mycelium.telemetry.core.alert.RuleFileCodec;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Deactivate;
import org.osgi.service.component.annotations.Reference;

/// Stores each rule file as one statement. It exists while the node is in a network. Thread-safe.
@Component(
        service = {RuleFiles.class, DesiredKind.class},
        property = "mycelium.network=optional")
public final class RuleFiles implements DesiredKind {
    static final String KIND = "alert-rules";

    private static final Logger LOG = System.getLogger(RuleFiles.class.getName());
    /// An operator has 256 statements for everything.
    private static final int MAX_FILES = 64;

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9][\\w.-]{0,63}");
    private static final Duration FOREVER = Duration.ofDays(36_500);
    private static final Duration TOMBSTONE = Duration.ofSeconds(1);

    /// @param unreadable why a file is invalid on this node, by its name
    record Contents(List<RuleFile> files, Map<String, String> unreadable) {
        static final Contents NONE = new Contents(List.of(), Map.of());
    }

    private record Parsed(Statement statement, RuleFile file) {}

    private final Statements statements;
    private final AutoCloseable listening;
    private final AtomicBoolean changed = new AtomicBoolean(true);
    private volatile Runnable listener = () -> {};
    private Map<String, Parsed> parsed = Map.of();
    private Contents contents = Contents.NONE;

    @Activate
    public RuleFiles(@Reference Statements statements) {
        this.statements = statements;
        listening = statements.listen(statement -> {
            if (statement.kind().equals(KIND)) {
                changed.set(true);
                listener.run();
            }
        });
    }

    @Deactivate
    void deactivate() throws Exception {
        listening.close();
    }

    /// Sets the one listener that is called when a file changes.
    void listen(Runnable onChange) {
        listener = onChange;
    }

    synchronized Contents contents() {
        if (changed.getAndSet(false)) {
            Map<String, Parsed> valid = new TreeMap<>();
            Map<String, String> unreadable = new TreeMap<>();
            for (Statement statement : statements.of(KIND)) {
                try {
                    if (statement.body().length > 0) {
                        valid.put(statement.key(), parse(statement));
                    }
                } catch (IllegalArgumentException e) {
                    LOG.log(Level.WARNING, "the rule file {0} is invalid: {1}", statement.key(), e.getMessage());
                    unreadable.put(statement.key(), e.getMessage());
                }
            }
            parsed = valid;
            contents = new Contents(valid.values().stream().map(Parsed::file).toList(), unreadable);
        }
        return contents;
    }

    private Parsed parse(Statement statement) {
        Parsed known = parsed.get(statement.key());
        if (known != null && known.statement.isSame(statement)) {
            return known;
        }
        checkName(statement.key());
        return new Parsed(statement, RuleFileCodec.decode(statement.key(), statement.body()));
    }

    /// @throws IllegalArgumentException if a rule file cannot have this name
    static void checkName(String name) {
        if (!NAME.matcher(name).matches() || name.equals(BuiltInRules.FILE)) {
            throw new IllegalArgumentException(
                    "Invalid name \"%s\" of a rule file: expected up to 64 letters, digits, '.', '_' and '-', and not %s."
                            .formatted(Fields.shown(name), BuiltInRules.FILE));
        }
    }

    Optional<RuleFile> find(String name) {
        return contents().files.stream()
                .filter(file -> file.name().equals(name))
                .findFirst();
    }

    /// Whether the network has a file, readable or not.
    boolean has(String name) {
        return find(name).isPresent() || contents().unreadable.containsKey(name);
    }

    /// Adds or replaces a file.
    ///
    /// @return whether the change is in effect, as a sentence
    String set(RuleFile file) throws IdentityException {
        return publish(file.name(), RuleFileCodec.encode(file), statements.find(KIND, file.name()));
    }

    /// @return whether the change is in effect, as a sentence
    String remove(String name) throws IdentityException {
        return publish(name, new byte[0], statements.find(KIND, name));
    }

    private String publish(String name, byte[] body, Optional<Statement> read) throws IdentityException {
        if (!has(name) && contents().files.size() >= MAX_FILES) {
            throw new IllegalArgumentException(
                    "A network has at most %d rule files. Merge or remove some.".formatted(MAX_FILES));
        }
        statements.publish(KIND, name, body, body.length == 0 ? TOMBSTONE : FOREVER, read);
        changed.set(true);
        return statements.told(KIND, name);
    }

    @Override
    public String name() {
        return KIND;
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
        contents().files.forEach(file -> present.put(file.name(), file.document()));
        return present;
    }

    @Override
    public Change change(String part, Map<String, Object> fields) {
        checkName(part);
        Optional<Statement> read = statements.find(KIND, part);
        RuleFile file = RuleFile.parse(part, fields);
        byte[] body = RuleFileCodec.encode(file);
        return new Change(
                find(part).map(RuleFile::document), Optional.of(file.document()), _ -> publish(part, body, read));
    }

    @Override
    public Change removal(String part) {
        Optional<Statement> read = statements.find(KIND, part);
        return new Change(find(part).map(RuleFile::document), Optional.empty(), _ -> publish(part, new byte[0], read));
    }
}
