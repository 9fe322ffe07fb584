package network.mycelium.shell.provider.command;

import java.io.PrintStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mycelium.node.command.UsageException;

/// The equivalents of Karaf's common commands. A call runs its equivalent if that does the same with the same
/// arguments; otherwise the error names it. A bundle that provides a command of such a name keeps it.
final class KarafCommands {
    /// `=` runs the equivalent, and `~` only names it. A word in capitals stands for one argument.
    private static final String TABLE = """
            la = felix:lb
            la -s = felix:lb -s
            la -l = felix:lb -l
            list = component list
            diag = component list
            diag NAME = component diag NAME
            bundle:list = felix:lb
            bundle:list -t 0 = felix:lb
            bundle:list -s = felix:lb -s
            bundle:list -l = felix:lb -l
            bundle:diag NAME = component diag NAME
            bundle:diag = component list
            bundle:status NAME = component diag NAME
            bundle:headers ID = felix:headers ID
            bundle:start ID = felix:start ID
            bundle:stop ID = felix:stop ID
            bundle:restart NAME = component restart NAME
            bundle:refresh ID = felix:refresh ID
            bundle:resolve ID = felix:resolve ID
            bundle:services ID = felix:inspect capability service ID
            bundle:install ~ `network import SOURCE`, then `component load NAME`
            bundle:update ~ `network import SOURCE`, then `component update NAME`
            bundle:uninstall ~ `component unload NAME`
            bundle:watch ~ `mycelium dev`
            feature:list = repo search feature.
            feature:list -i = component list
            feature:list --installed = component list
            feature:info NAME = component info karaf.feature.NAME
            feature:status NAME = component diag karaf.feature.NAME
            feature:install NAME = component load karaf.feature.NAME
            feature:uninstall NAME = component unload karaf.feature.NAME
            feature:repo-list = repo list
            feature:repo-add ~ `network import SOURCE --feature NAME`
            feature:repo-refresh ~ `network import SOURCE --feature NAME`, then `component update NAME`
            log:display = node log
            log:display -n N = node log --lines N
            ld = node log
            log:tail = node log --follow
            log:tail -n N = node log --follow --lines N
            log:exception-display = node log --level error --lines 1
            log:get = node log-level
            log:set LEVEL LOGGER = node log-level LOGGER LEVEL
            config:list = node config
            config:property-list -p PID = node config PID
            config:property-set -p PID KEY VALUE = node config PID KEY=VALUE
            config:property-delete -p PID KEY = node config PID KEY=
            config:edit ~ `node config PID KEY=VALUE`
            config:update ~ `node config PID KEY=VALUE`, which takes effect at once
            config:delete ~ `node config PID KEY=` for each key
            service:list = felix:inspect capability service
            package:exports = felix:inspect capability osgi.wiring.package
            package:imports = felix:inspect requirement osgi.wiring.package
            web:list = component list
            system:version = node status
            shell:info = node status
            system:shutdown ~ `node stop` or `node restart`
            """;

    private static final List<String> UNIVERSAL = List.of("--json", "--help", "--yes");
    private static final Pattern PLACEHOLDER = Pattern.compile("[A-Z]+");

    private record Entry(List<String> karaf, boolean runs, String equivalent) {
        static Entry parse(String line) {
            String[] sides = line.split(" [=~] ", 2);
            return new Entry(List.of(sides[0].split(" ")), line.contains(" = "), sides[1]);
        }

        Optional<List<String>> translate(List<String> arguments) {
            if (!runs || arguments.size() != karaf.size() - 1) {
                return Optional.empty();
            }
            Map<String, String> values = new HashMap<>();
            for (int i = 0; i < arguments.size(); i++) {
                String word = karaf.get(i + 1);
                String given = arguments.get(i);
                if (PLACEHOLDER.matcher(word).matches() ? given.startsWith("-") : !given.equals(word)) {
                    return Optional.empty();
                }
                // Karaf writes NAME/VERSION.
                values.put(word, word.equals("NAME") ? given.replace('/', '@') : given);
            }
            return Optional.of(Stream.of(equivalent.split(" "))
                    .map(word -> PLACEHOLDER
                            .matcher(word)
                            .replaceAll(found -> Matcher.quoteReplacement(values.get(found.group()))))
                    .toList());
        }
    }

    private static final List<Entry> ENTRIES = TABLE.lines().map(Entry::parse).toList();

    private KarafCommands() {}

    /// The name of the Karaf command that the arguments call, as `scope:name` or as two words.
    static Optional<String> name(List<String> words) {
        return Stream.of(1, 2)
                .filter(count -> words.size() >= count)
                .map(count -> String.join(":", words.subList(0, count)).toLowerCase(Locale.ROOT))
                .filter(name -> !entries(name).isEmpty())
                .findFirst();
    }

    private static List<Entry> entries(String name) {
        return ENTRIES.stream()
                .filter(entry -> entry.karaf().getFirst().equals(name))
                .toList();
    }

    /// @param name as [#name] has found it
    /// @param told gets a line that names the equivalent
    /// @throws UsageException with the equivalent, if that cannot be run with these arguments
    static List<String> translate(String name, List<String> words, PrintStream told) {
        List<String> arguments =
                new ArrayList<>(words.subList(words.getFirst().equalsIgnoreCase(name) ? 1 : 2, words.size()));
        List<String> universal = arguments.stream().filter(UNIVERSAL::contains).toList();
        arguments.removeAll(universal);
        Entry first = entries(name).getFirst();
        List<String> equivalent = entries(name).stream()
                .flatMap(entry -> entry.translate(arguments).stream())
                .findFirst()
                .orElseThrow(() -> new UsageException("%s is a command of Karaf. Here, use %s."
                        .formatted(name, first.runs() ? "`" + first.equivalent() + "`" : first.equivalent())));
        if (!universal.contains("--json")) {
            // Without the arguments, which may be secret.
            told.println("Karaf's %s is `%s` here."
                    .formatted(
                            name,
                            String.join(
                                    " ",
                                    equivalent.subList(0, equivalent.getFirst().contains(":") ? 1 : 2))));
        }
        return Stream.concat(equivalent.stream(), universal.stream()).toList();
    }
}
