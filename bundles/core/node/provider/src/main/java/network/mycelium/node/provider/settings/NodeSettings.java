package network.mycelium.node.provider.settings;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import network.mycelium.node.command.SecretNames;
import network.mycelium.node.command.Secrets;
import network.mycelium.node.command.Shown;
import network.mycelium.node.command.Table;
import network.mycelium.node.command.UsageException;
import network.mycelium.node.setting.Metatype;
import network.mycelium.node.setting.Setting;

/// The settings of this node's components, by pid, for people: shown with what they mean and what is wrong in their
/// files, checked before they are changed.
public final class NodeSettings {
    private final Settings settings;

    public NodeSettings(Settings settings) {
        this.settings = settings;
    }

    /// Which components have settings, what is set here and what the network directs, and what is wrong.
    public Table all() {
        Map<String, List<String>> problems = new TreeMap<>();
        for (SettingProblem problem : settings.problems()) {
            problems.computeIfAbsent(problem.pid(), pid -> new ArrayList<>()).add(problem.text());
        }
        Map<String, Metatype> described = settings.described();
        Map<String, Map<String, Object>> set = settings.all();
        Map<String, Map<String, Object>> directed = settings.directed();
        var pids = new TreeSet<>(Settings.listed(described));
        pids.addAll(problems.keySet());
        pids.addAll(set.keySet());
        pids.addAll(directed.keySet());
        Table table = Table.of("pid", "settings", "directed", "problems");
        pids.forEach(pid -> table.row(
                pid,
                cell(shown(pid, set, described)),
                cell(shown(pid, directed, described)),
                problems.getOrDefault(pid, List.of())));
        return table;
    }

    private static Shown cell(Map<String, Object> settings) {
        return new Shown(settings.isEmpty() ? "" : settings.toString(), settings);
    }

    /// What settings there are, those that are set, and at last what is wrong.
    Table of(String pid) {
        List<SettingProblem> problems = problems(pid);
        Map<String, Metatype> all = settings.described();
        Map<String, Object> set = shown(pid, settings.all(), all);
        Optional<Metatype> described = Metatype.of(pid, all);
        if (described.isEmpty() || described.get().isOpen()) {
            return Table.single(set);
        }
        Map<String, Object> directed = shown(pid, settings.directed(), all);
        Table table = Table.of("setting", "value", "directed", "default", "meaning");
        for (Setting setting : described.get().settings().values()) {
            table.row(
                    setting.name(),
                    set.getOrDefault(setting.name(), ""),
                    directed.getOrDefault(setting.name(), ""),
                    setting.standard(),
                    setting.meaning());
        }
        new TreeSet<>(described.get().implicit().keySet())
                .stream()
                        .filter(name -> !described.get().settings().containsKey(name))
                        .filter(name -> set.containsKey(name) || directed.containsKey(name))
                        .forEach(name -> table.row(
                                name,
                                set.getOrDefault(name, ""),
                                directed.getOrDefault(name, ""),
                                "",
                                "DS component property"));
        new TreeSet<>(set.keySet())
                .stream()
                        .filter(name -> !described.get().declares(name))
                        .forEach(name -> table.row(name, set.get(name), "", "", "not described"));
        problems.forEach(problem -> table.row("line " + problem.line(), "", "", "", problem.problem()));
        return table;
    }

    /// The mistakes in the file of a pid, or in all.
    List<SettingProblem> problems(String pid) {
        return settings.problems().stream()
                .filter(problem -> pid.isEmpty() || problem.pid().equals(pid))
                .toList();
    }

    /// Changes settings, and shows what there are then.
    ///
    /// @param changes each `KEY=VALUE`, or `KEY=` to take a setting away
    /// @throws IllegalArgumentException if one is not written so, unknown or of another type: then none is made
    Table change(String pid, List<String> changes) throws IOException {
        Map<String, Optional<String>> wanted = new LinkedHashMap<>();
        for (String change : changes) {
            int equals = change.indexOf('=');
            if (equals <= 0) {
                throw new UsageException("A setting is written KEY=VALUE, not " + change + ".");
            }
            String value = change.substring(equals + 1);
            wanted.put(change.substring(0, equals), value.isEmpty() ? Optional.empty() : Optional.of(value));
        }
        settings.change(pid, wanted);
        return of(pid);
    }

    boolean isDescribed(String pid) {
        return Metatype.of(pid, settings.described()).isPresent();
    }

    /// The settings of a pid, without secrets.
    private static Map<String, Object> shown(
            String pid, Map<String, Map<String, Object>> settings, Map<String, Metatype> described) {
        Map<String, Setting> known =
                Metatype.of(pid, described).map(Metatype::settings).orElse(Map.of());
        Map<String, Object> shown = new LinkedHashMap<>(settings.getOrDefault(pid, Map.of()));
        // Only marks a configuration that exists for a feature's defaults.
        shown.remove(".mycelium.feature");
        shown.replaceAll((key, value) -> isSecret(key, known) ? "(secret)" : shown(key, value));
        return shown;
    }

    /// The values that are shown nowhere.
    public List<String> secrets() {
        Map<String, Metatype> described = settings.described();
        List<String> secrets = new ArrayList<>();
        settings.all().forEach((pid, all) -> {
            Map<String, Setting> known =
                    Metatype.of(pid, described).map(Metatype::settings).orElse(Map.of());
            all.forEach((key, value) -> {
                if (isSecret(key, known)) {
                    (value instanceof Collection<?> several ? several : List.of(value))
                            .forEach(one -> secrets.add(one.toString()));
                }
            });
        });
        return secrets;
    }

    private static boolean isSecret(String key, Map<String, Setting> known) {
        return SecretNames.isSecret(key)
                || known.containsKey(key) && known.get(key).isSecret();
    }

    private static Object shown(String key, Object value) {
        return switch (value) {
            // Only its key shows that a value without a scheme is a URL.
            case String text
            when key.endsWith("proxy") -> Secrets.hide("proxy=" + text).substring("proxy=".length());
            case String text -> Secrets.hide(text);
            case Collection<?> several ->
                several.stream().map(each -> shown(key, each)).toList();
            default -> value;
        };
    }
}
