package network.mycelium.node.command;

import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// What must not stand in logs, records, histories and tables: tickets, private keys, passwords in addresses, and the
/// values of settings and options whose names say that they are secret (`password=`, `--token`, and settings that are
/// private, which by the Metatype convention begin with a dot). Values that are written to the key-value
/// store are replaced by their length. The URL of an alert channel loses its path and its query, and the variables
/// of `deploy` their values.
public final class Secrets {
    private static final String NAME = SecretNames.PART;
    private static final String KEY = "(?:--?)?(?:\\.[\\w.-]+|[\\w.-]*" + NAME + "[\\w.-]*)=";

    private static final Pattern TICKET = Pattern.compile("mycelium(\\d+)-[A-Za-z0-9_-]+");
    private static final Pattern PEM =
            Pattern.compile("(?s)-----BEGIN [A-Z ]*PRIVATE KEY-----.*?(?:-----END [A-Z ]*PRIVATE KEY-----|$)");
    /// Up to the last `@`, because people do not encode those of their names and passwords.
    private static final Pattern USER_INFO = Pattern.compile("(://[^/\\s:'\"]*+):[^/\\s'\"]+@");
    /// A proxy has no path, so its password may contain a slash. Its scheme is optional.
    private static final Pattern PROXY =
            Pattern.compile("(?i)(proxy=['\"]?(?:\\w++://)?+[^/\\s:='\"]*+):[^\\s'\"]{1,1000}@");

    private static final Pattern PARAMETER = Pattern.compile("(?i)([?&;][\\w.-]*" + NAME + "[\\w.-]*=)[^&;\\s'\"]+");
    private static final Pattern QUOTED = Pattern.compile("(?i)(['\"])(" + KEY + ")(?!\\1)(?:(?!\\1).)+");
    private static final Pattern QUOTED_VALUE = Pattern.compile("(?i)((?<![\\w.-])" + KEY + ")(['\"])(?:(?!\\2).)+");
    private static final Pattern SETTING = Pattern.compile("(?i)((?<![\\w.?&;-])" + KEY + ")[^\\s'\"]+");
    /// `--token-file` names a file, which is no secret.
    private static final Pattern OPTION = Pattern.compile(
            "(?i)((?<!\\S)['\"]?--[\\w-]*" + NAME + "(?![\\w-]*file)[\\w-]*['\"]?\\s+)('[^']*'|\"[^\"]*\"|[^\\s'\"]+)");
    /// A word that is one setting, whatever its value is.
    private static final Pattern WHOLE = Pattern.compile("(?is)(" + KEY + ").+");

    private static final Pattern CHANNEL =
            Pattern.compile("\\balert['\"]?[ \\t:]++['\"]?channel['\"]?[ \\t](?:\\\\\\R|.)*+");
    /// A URL without a scheme is refused, but its command is recorded too.
    private static final Pattern CHANNEL_URL = Pattern.compile("(--[\\w-]++['\"]?[\\s=]++['\"]?\\w++://[^/?\\s'\"]*+"
            + "|--(?:webhook|alertmanager)['\"]?[\\s=]++['\"]?(?!\\w++://)[^/?\\s'\"]*+)[/?][^\\s'\"]++");

    private Secrets() {}

    /// @param text a command line, or the value of a setting
    public static String hide(String text) {
        String hidden =
                TICKET.matcher(VariableValues.hide(StoredValues.hide(text))).replaceAll("mycelium$1-...");
        hidden = PEM.matcher(hidden).replaceAll("(private key)");
        hidden = USER_INFO.matcher(hidden).replaceAll("$1:...@");
        hidden = PROXY.matcher(hidden).replaceAll("$1:...@");
        hidden = CHANNEL.matcher(hidden)
                .replaceAll(command -> Matcher.quoteReplacement(
                        CHANNEL_URL.matcher(command.group()).replaceAll("$1/...")));
        // These patterns are slow on long words, and each needs an equals sign.
        if (hidden.contains("=")) {
            hidden = PARAMETER.matcher(hidden).replaceAll("$1...");
            hidden = QUOTED.matcher(hidden).replaceAll("$1$2...");
            hidden = QUOTED_VALUE.matcher(hidden).replaceAll("$1$2...");
            hidden = SETTING.matcher(hidden).replaceAll("$1...");
        }
        return OPTION.matcher(hidden).replaceAll("$1...");
    }

    /// The words of a command as one line for people.
    public static String hide(List<String> words) {
        return hide(VariableValues.hide(StoredValues.hide(words)).stream()
                .map(Secrets::quoted)
                .collect(Collectors.joining(" ")));
    }

    private static String quoted(String word) {
        if (StoredValues.isHidden(word)) {
            return word;
        }
        Matcher setting = WHOLE.matcher(word);
        String whole = setting.matches() ? setting.group(1) + "..." : word;
        if (!whole.isEmpty() && whole.chars().noneMatch(c -> Character.isWhitespace(c) || c == '\'' || c == '"')) {
            return TerminalText.line(whole);
        }
        // The quotes of a command within a command are the other ones.
        return TerminalText.line(whole.contains("'") ? '"' + whole.replace('"', '\'') + '"' : "'" + whole + "'");
    }
}
