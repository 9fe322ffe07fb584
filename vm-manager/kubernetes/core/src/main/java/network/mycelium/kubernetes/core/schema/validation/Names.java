package network.mycelium.kubernetes.core.schema.validation;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The syntax of names, labels and keys, with the explanations of Kubernetes. Each method returns the problems.
final class Names {
    private static final String LABEL_SYNTAX = "[a-z0-9]([-a-z0-9]*[a-z0-9])?";
    private static final String SUBDOMAIN_SYNTAX = LABEL_SYNTAX + "(\\." + LABEL_SYNTAX + ")*";
    private static final Pattern LABEL = Pattern.compile(LABEL_SYNTAX);
    private static final Pattern SERVICE = Pattern.compile("[a-z]([-a-z0-9]*[a-z0-9])?");
    private static final Pattern WORD = Pattern.compile("([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]");
    private static final Pattern KEY = Pattern.compile("[-._a-zA-Z0-9]+");
    private static final Pattern HEADER = Pattern.compile("[-A-Za-z0-9]+");
    private static final Pattern PORT_CHARACTERS = Pattern.compile("[-a-z0-9]+");
    private static final String ENDS = "must start and end with an alphanumeric character";
    private static final String WORD_RULE = "alphanumeric characters, '-', '_' or '.', and " + ENDS;
    private static final int MAX_LABEL = 63;
    private static final int MAX_SUBDOMAIN = 253;
    private static final int MAX_PORT_NAME = 15;

    private Names() {}

    static List<String> label(String name) {
        boolean isLabel = LABEL.matcher(name).matches();
        if (!isLabel && isSubdomain(name)) {
            return problems(name, MAX_LABEL, false, () -> "must not contain dots");
        }
        return problems(
                name,
                MAX_LABEL,
                isLabel,
                () -> explained(
                        "a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', and "
                                + ENDS,
                        LABEL,
                        "my-name",
                        "123-abc"));
    }

    static List<String> subdomain(String name) {
        return problems(
                name,
                MAX_SUBDOMAIN,
                isSubdomain(name),
                () -> explained(
                        "a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, '-' or '.', and "
                                + ENDS,
                        SUBDOMAIN_SYNTAX,
                        "example.com"));
    }

    /// One regular expression for the whole name would recurse for each dot.
    private static boolean isSubdomain(String name) {
        for (String part : name.split("\\.", -1)) {
            if (!LABEL.matcher(part).matches()) {
                return false;
            }
        }
        return true;
    }

    static List<String> service(String name) {
        return problems(
                name,
                MAX_LABEL,
                SERVICE.matcher(name).matches(),
                () -> explained(
                        "a DNS-1035 label must consist of lower case alphanumeric characters or '-', start with an alphabetic character, and end with an alphanumeric character",
                        SERVICE,
                        "my-name",
                        "abc-123"));
    }

    /// The name of a label, with an optional domain.
    static List<String> qualified(String name) {
        String[] parts = name.split("/", 3);
        Supplier<String> rule = () -> explained("must consist of " + WORD_RULE, WORD, "MyName", "my.name", "123-abc");
        if (parts.length == 3) {
            return List.of("a qualified name " + rule.get()
                    + " with an optional DNS subdomain prefix and '/' (e.g. 'example.com/MyName')");
        }
        List<String> all = new ArrayList<>();
        if (parts.length == 2) {
            (parts[0].isEmpty() ? List.of("must be non-empty") : subdomain(parts[0]))
                    .forEach(problem -> all.add("prefix part " + problem));
        }
        String word = parts[parts.length - 1];
        if (word.isEmpty()) {
            all.add("name part must be non-empty");
        }
        problems(word, MAX_LABEL, WORD.matcher(word).matches(), rule)
                .forEach(problem -> all.add("name part " + problem));
        return all;
    }

    static List<String> labelValue(String value) {
        return problems(
                value,
                MAX_LABEL,
                value.isEmpty() || WORD.matcher(value).matches(),
                () -> explained(
                        "a valid label must be an empty string or consist of " + WORD_RULE,
                        "(" + WORD + ")?",
                        "MyValue",
                        "my_value",
                        "12345"));
    }

    /// A key of a ConfigMap or Secret, which may become the name of a file.
    static List<String> key(String key) {
        List<String> all = problems(
                key,
                MAX_SUBDOMAIN,
                KEY.matcher(key).matches(),
                () -> explained(
                        "a valid config key must consist of alphanumeric characters, '-', '_' or '.'",
                        KEY,
                        "key.name",
                        "KEY_NAME",
                        "key-name"));
        if (key.equals(".") || key.startsWith("..")) {
            all.add(key.length() <= 2 ? "must not be '" + key + "'" : "must not start with '..'");
        }
        return all;
    }

    static List<String> header(String name) {
        return HEADER.matcher(name).matches()
                ? List.of()
                : List.of(explained(
                        "a valid HTTP header must consist of alphanumeric characters or '-'", HEADER, "X-Header-Name"));
    }

    static List<String> portName(String name) {
        List<String> all = problems(
                name,
                MAX_PORT_NAME,
                PORT_CHARACTERS.matcher(name).matches(),
                () -> "must contain only alpha-numeric characters (a-z, 0-9), and hyphens (-)");
        if (name.chars().noneMatch(c -> c >= 'a' && c <= 'z')) {
            all.add("must contain at least one letter (a-z)");
        }
        if (name.contains("--")) {
            all.add("must not contain consecutive hyphens");
        }
        if (name.startsWith("-") || name.endsWith("-")) {
            all.add("must not begin or end with a hyphen");
        }
        return all;
    }

    /// The name of a role, which has to fit into a URL.
    static List<String> pathSegment(String name) {
        if (name.equals(".") || name.equals("..")) {
            return List.of("may not be '" + name + "'");
        }
        // Kubernetes has no limit of its own here, but the name becomes part of a key of the store.
        List<String> all = problems(
                name,
                MAX_SUBDOMAIN,
                name.chars().noneMatch(Character::isISOControl),
                () -> "may not contain control characters");
        Stream.of("/", "%").filter(name::contains).forEach(part -> all.add("may not contain '" + part + "'"));
        return all;
    }

    private static List<String> problems(String name, int maxLength, boolean wellFormed, Supplier<String> rule) {
        List<String> all = new ArrayList<>();
        if (name.length() > maxLength) {
            all.add("must be no more than %d characters".formatted(maxLength));
        }
        if (!wellFormed) {
            all.add(rule.get());
        }
        return all;
    }

    private static String explained(String rule, Object syntax, String... examples) {
        return "%s (e.g. %sregex used for validation is '%s')"
                .formatted(
                        rule,
                        Stream.of(examples).map(one -> "'" + one + "', ").collect(Collectors.joining(" or ")),
                        syntax);
    }
}
