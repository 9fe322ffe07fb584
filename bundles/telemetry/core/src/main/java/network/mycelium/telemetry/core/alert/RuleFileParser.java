package network.mycelium.telemetry.core.alert;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import network.mycelium.support.json.Fields;
import network.mycelium.telemetry.channel.Severity;
import network.mycelium.telemetry.core.alert.template.Template;
import network.mycelium.telemetry.core.promql.PromQl;
import network.mycelium.telemetry.series.Labels;
import network.mycelium.telemetry.series.QueryException;
import network.mycelium.telemetry.series.QueryResult;

/// Checks one file in Prometheus's rule format. The fields `disable`, `scope` and `action` are additions.
final class RuleFileParser {
    private static final int MAX_NAME = 256;
    private static final int MAX_PAIRS = 32;
    private static final int MAX_RULES = 5000;
    private static final long MIN_INTERVAL = 1000;
    private static final Pattern LABEL_NAME = Pattern.compile("[a-zA-Z_][a-zA-Z0-9_]{0,127}");
    private static final Pattern METRIC_NAME = Pattern.compile("[a-zA-Z_:][a-zA-Z0-9_:]*");

    private final String file;
    private final List<RuleFile.Warning> warnings = new ArrayList<>();
    private final Set<String> groupNames = new HashSet<>();
    private int rules;

    RuleFileParser(String file) {
        this.file = file;
    }

    @SuppressWarnings("unchecked")
    RuleFile parse(Object document) {
        var fields = new RuleFields("", document, "groups", "disable");
        List<RuleGroup> groups = fields.list("groups", this::group);
        Set<String> disabled = Set.copyOf(fields.list("disable", RuleFileParser::builtIn));
        var normalized = (Map<String, Object>) RuleFields.normalized(document);
        return new RuleFile(file, normalized, groups, disabled, List.copyOf(warnings));
    }

    private static String builtIn(String path, Object name) {
        if (name instanceof String text && BuiltInRules.names().contains(text)) {
            return text;
        }
        throw new RuleFileException(
                path,
                "unknown built-in rule \"%s\": expected one of %s"
                        .formatted(Fields.shown(name), String.join(", ", BuiltInRules.names())));
    }

    private RuleGroup group(String path, Object value) {
        var fields =
                new RuleFields(path, value, "name", "interval", "query_offset", "limit", "labels", "scope", "rules");
        String name = name(fields, "name");
        if (!groupNames.add(name)) {
            throw fields.error("name", "the file already has a group \"%s\"".formatted(Fields.shown(name)));
        }
        long interval = fields.duration("interval");
        if (interval > 0 && interval < MIN_INTERVAL) {
            throw fields.error("interval", "expected at least 1s");
        }
        String limit = fields.has("limit") ? fields.text("limit") : "0";
        if (!limit.matches("[0-9]{1,9}")) {
            throw fields.error("limit", "expected a number of series, or 0 for no limit");
        }
        Map<String, Template> labels = templates(fields, "labels");
        Map<String, Integer> keys = new HashMap<>();
        return new RuleGroup(
                file,
                name,
                interval,
                fields.duration("query_offset"),
                Integer.parseInt(limit),
                fields.keyword("scope", "network", "node").equals("node"),
                fields.list("rules", (at, rule) -> rule(at, rule, labels, keys)));
    }

    private static String name(RuleFields fields, String field) {
        String name = fields.text(field);
        if (name.isEmpty() || name.length() > MAX_NAME) {
            throw fields.error(field, "expected a name of 1 to %d characters".formatted(MAX_NAME));
        }
        return name;
    }

    private Rule rule(String path, Object value, Map<String, Template> groupLabels, Map<String, Integer> keys) {
        var fields = new RuleFields(
                path, value, "alert", "record", "expr", "for", "keep_firing_for", "labels", "annotations", "action");
        if (++rules > MAX_RULES) {
            throw fields.error("", "the file exceeds the limit of %d rules; split it".formatted(MAX_RULES));
        }
        boolean recording = fields.has("record");
        if (recording == fields.has("alert")) {
            throw fields.error("", "expected either the field alert or the field record");
        }
        String name = name(fields, recording ? "record" : "alert");
        if (recording) {
            checkRecording(fields, name);
        }
        Map<String, Template> labels = new TreeMap<>(groupLabels);
        labels.putAll(templates(fields, "labels"));
        if (!recording) {
            checkSeverity(fields, labels.get(Severity.LABEL));
        }
        Map<String, String> texts = new HashMap<>();
        labels.forEach((label, template) -> texts.put(label, template.text()));
        String key = name + "#" + Entries.fingerprint(Labels.of(texts));
        return new Rule(
                key + "#" + keys.merge(key, 1, Integer::sum),
                name,
                recording,
                expression(fields),
                fields.duration("for"),
                fields.duration("keep_firing_for"),
                labels,
                templates(fields, "annotations"),
                fields.keyword("action", "none", "drain").equals("drain"));
    }

    private static void checkRecording(RuleFields fields, String name) {
        if (!METRIC_NAME.matcher(name).matches()) {
            throw fields.error("record", "invalid metric name: expected letters, digits, _ and :");
        }
        for (String field : List.of("for", "keep_firing_for", "annotations", "action")) {
            if (fields.has(field)) {
                throw fields.error(field, "a recording rule cannot have this field");
            }
        }
    }

    private void checkSeverity(RuleFields fields, Template severity) {
        if (severity != null
                && !severity.text().contains("{{")
                && Severity.parse(severity.text()).isEmpty()) {
            warnings.add(new RuleFile.Warning(
                    fields.path("labels.severity"),
                    "the severity \"%s\" counts as warning; the severities are info, warning, error, critical and fatal"
                            .formatted(Fields.shown(severity.text()))));
        }
    }

    private static String expression(RuleFields fields) {
        String expression = fields.text("expr");
        if (expression.isBlank()) {
            throw fields.error("expr", "expected a PromQL expression");
        }
        QueryResult.Type type;
        try {
            type = PromQl.check(expression);
        } catch (QueryException e) {
            throw new RuleFileException(fields.path("expr"), e.getMessage(), e);
        }
        if (type != QueryResult.Type.VECTOR && type != QueryResult.Type.SCALAR) {
            throw fields.error("expr", "expected an instant vector or a scalar, not a range or a string");
        }
        return expression;
    }

    private Map<String, Template> templates(RuleFields parent, String field) {
        RuleFields fields = parent.mapping(field);
        if (fields.names().size() > MAX_PAIRS) {
            throw fields.error("", "expected at most %d %s".formatted(MAX_PAIRS, field));
        }
        Map<String, Template> templates = new TreeMap<>();
        for (String name : fields.names()) {
            if (!LABEL_NAME.matcher(name).matches() || name.equals(Labels.NAME)) {
                throw fields.error(name, "invalid name: expected letters, digits and _, and not __name__");
            }
            var template = new Template(fields.text(name));
            template.unsupported().stream()
                    .findFirst()
                    .ifPresent(action -> warnings.add(new RuleFile.Warning(
                            fields.path(name),
                            "the template %s is not supported, and is shown as it is"
                                    .formatted(Fields.shown(action)))));
            templates.put(name, template);
        }
        return templates;
    }
}
