package network.mycelium.kubernetes.core.object;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/// Selects objects by their labels. All requirements have to match.
public record LabelSelector(List<Requirement> requirements) {
    public static final LabelSelector EVERYTHING = new LabelSelector(List.of());

    private static final String WORD = "[A-Za-z0-9](?:[-A-Za-z0-9_.]{0,61}[A-Za-z0-9])?";
    private static final String KEY = "(?:[a-z0-9][-a-z0-9.]{0,252}/)?" + WORD;
    private static final Pattern VALUE = Pattern.compile("(?:" + WORD + ")?");
    private static final Pattern PRESENCE = Pattern.compile("(!?)\\s*(" + KEY + ")");
    private static final Pattern COMPARISON = Pattern.compile("(" + KEY + ")\\s*(==|=|!=|>|<)\\s*(" + VALUE + ")");
    private static final Pattern SET = Pattern.compile("(" + KEY + ")\\s+(in|notin)\\s*\\(([^()]*)\\)");
    private static final Pattern NUMBER = Pattern.compile("[0-9]{1,18}");

    /// @param operator `In`, `NotIn`, `Exists`, `DoesNotExist`, `Gt` or `Lt`
    public record Requirement(String key, String operator, List<String> values) {
        boolean matches(Object label) {
            return switch (operator) {
                case "In" -> label != null && values.contains(label);
                case "NotIn" -> label == null || !values.contains(label);
                case "Exists" -> label != null;
                case "DoesNotExist" -> label == null;
                case "Gt" -> compare(label) > 0;
                case "Lt" -> compare(label) < 0;
                default -> false;
            };
        }

        private int compare(Object label) {
            return label instanceof String text && isNumber(text) && values.size() == 1 && isNumber(values.getFirst())
                    ? Long.compare(Long.parseLong(text), Long.parseLong(values.getFirst()))
                    : 0;
        }

        @Override
        public String toString() {
            String joined = values.stream().sorted().collect(Collectors.joining(","));
            return switch (operator) {
                case "In" -> values.size() == 1 ? key + "=" + joined : key + " in (" + joined + ")";
                case "NotIn" -> key + " notin (" + joined + ")";
                case "DoesNotExist" -> "!" + key;
                case "Gt" -> key + ">" + joined;
                case "Lt" -> key + "<" + joined;
                default -> key;
            };
        }
    }

    /// From an object with `matchLabels` and `matchExpressions`.
    public static LabelSelector of(JsonObject selector) {
        List<Requirement> all = new ArrayList<>(ofLabels(selector.pairs("matchLabels")).requirements);
        for (JsonObject one : selector.children("matchExpressions")) {
            all.add(new Requirement(one.text("key"), one.text("operator"), one.texts("values")));
        }
        all.sort(Comparator.comparing(Requirement::key));
        return new LabelSelector(List.copyOf(all));
    }

    /// From the selector of a Service.
    public static LabelSelector ofLabels(Map<String, String> labels) {
        return new LabelSelector(labels.entrySet().stream()
                .map(label -> new Requirement(label.getKey(), "In", List.of(label.getValue())))
                .toList());
    }

    /// From the query parameter `labelSelector`.
    ///
    /// @throws StatusException BadRequest
    public static LabelSelector parse(String text) {
        if (text.isBlank()) {
            return EVERYTHING;
        }
        List<Requirement> all = new ArrayList<>();
        int start = 0;
        boolean inSet = false;
        for (int i = 0; i <= text.length(); i++) {
            if (i == text.length() || text.charAt(i) == ',' && !inSet) {
                all.add(requirement(text.substring(start, i).strip()));
                start = i + 1;
            } else {
                inSet = text.charAt(i) == '(' || inSet && text.charAt(i) != ')';
            }
        }
        return new LabelSelector(List.copyOf(all));
    }

    private static Requirement requirement(String text) {
        Matcher match = PRESENCE.matcher(text);
        if (match.matches()) {
            return new Requirement(match.group(2), match.group(1).isEmpty() ? "Exists" : "DoesNotExist", List.of());
        }
        if (match.usePattern(COMPARISON).matches()) {
            String operator = switch (match.group(2)) {
                case "!=" -> "NotIn";
                case ">" -> "Gt";
                case "<" -> "Lt";
                default -> "In";
            };
            if (operator.endsWith("In") || isNumber(match.group(3))) {
                return new Requirement(match.group(1), operator, List.of(match.group(3)));
            }
        } else if (match.usePattern(SET).matches()) {
            List<String> values = Arrays.stream(match.group(3).split(",", -1))
                    .map(String::strip)
                    .toList();
            if (values.stream().allMatch(VALUE.asMatchPredicate())) {
                return new Requirement(match.group(1), match.group(2).equals("in") ? "In" : "NotIn", values);
            }
        }
        throw StatusException.badRequest(
                "unable to parse requirement: \"%s\": expected KEY, !KEY, KEY=VALUE, KEY!=VALUE, KEY in (VALUE,...) or KEY notin (VALUE,...)"
                        .formatted(text));
    }

    private static boolean isNumber(String text) {
        return NUMBER.matcher(text).matches();
    }

    public boolean matches(Map<String, ?> labels) {
        for (Requirement requirement : requirements) {
            if (!requirement.matches(labels.get(requirement.key()))) {
                return false;
            }
        }
        return true;
    }

    /// In the form that [#parse] reads.
    @Override
    public String toString() {
        return requirements.stream().map(Requirement::toString).collect(Collectors.joining(","));
    }
}
