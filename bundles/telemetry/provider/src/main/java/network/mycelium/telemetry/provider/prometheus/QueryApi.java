package network.mycelium.telemetry.provider.prometheus;

import java.time.Duration;
import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mycelium.telemetry.core.promql.PromQl;
import network.mycelium.telemetry.provider.alert.PrometheusAlerts;
import network.mycelium.telemetry.series.LabelMatcher;
import network.mycelium.telemetry.series.Labels;
import network.mycelium.telemetry.series.QueryException;
import network.mycelium.telemetry.series.QueryResult;
import network.mycelium.telemetry.series.QueryResult.Type;
import network.mycelium.telemetry.series.QueryScope;
import network.mycelium.telemetry.series.Series;
import network.mycelium.telemetry.series.TimeSeries;

/// Answers the reading routes of Prometheus's API from the series of the whole network.
final class QueryApi {
    private static final int MAX_SELECTORS = 20;
    private static final int MAX_NAMED_PARAMETERS = 5;
    private static final Pattern LABEL_VALUES = Pattern.compile("label/([^/]+)/values");
    private static final Pattern ESCAPE = Pattern.compile("__|_([0-9a-fA-F]{1,5})_");
    /// Clients choose their features by the version of Prometheus.
    private static final Map<String, String> BUILD = new TreeMap<>(Map.of(
            "version",
            "3.0.0",
            "revision",
            "mycelium",
            "branch",
            "",
            "buildUser",
            "",
            "buildDate",
            "",
            "goVersion",
            ""));

    private final TimeSeries series;
    private final Optional<PrometheusAlerts> alerts;
    private final Parameters parameters;
    private final long now;
    private final Set<String> warnings = new LinkedHashSet<>();

    /// For one request.
    QueryApi(TimeSeries series, Optional<PrometheusAlerts> alerts, Parameters parameters, long now) {
        this.alerts = alerts;
        this.series = series;
        this.parameters = parameters;
        this.now = now;
    }

    /// @param route such as `query` or `label/job/values`
    Answer answer(String route) {
        Object data;
        try {
            data = data(route);
        } catch (QueryException e) {
            throw RequestRefusal.of(e);
        } catch (IllegalStateException e) {
            throw new RequestRefusal(503, e.getMessage(), e);
        }
        parameters.unread().stream()
                .limit(MAX_NAMED_PARAMETERS)
                .forEach(name -> warnings.add("The parameter " + name + " is not supported here, and had no effect."));
        return new Answer(data, List.copyOf(warnings));
    }

    private Object data(String route) {
        return switch (route) {
            case "query" -> instant();
            case "query_range" -> range();
            case "series" ->
                limited(find(Optional.empty()).stream().map(Labels::toMap).toList());
            case "labels" -> distinct(Labels.NAME, labels -> labels.toMap().keySet().stream());
            case "alerts" -> alerts().alerts();
            case "rules" -> rules();
            case "status/buildinfo" -> BUILD;
            case "metadata" -> nothing(Map.of(), "metric", "limit", "limit_per_metric");
            case "query_exemplars" -> nothing(List.of(), "query", "start", "end");
            default -> values(labelOf(route));
        };
    }

    private PrometheusAlerts alerts() {
        return alerts.orElseThrow(() -> new RequestRefusal(503, "The alerts are not available yet. Retry later."));
    }

    private Object rules() {
        try {
            return alerts().rules(parameters::all);
        } catch (IllegalArgumentException e) {
            throw new RequestRefusal(400, e.getMessage(), e);
        }
    }

    /// Neither descriptions nor exemplars are stored, so every filter leaves none.
    private Object nothing(Object empty, String... filters) {
        Arrays.stream(filters).forEach(parameters::all);
        return empty;
    }

    private QueryResult instant() {
        long time = parameters.time("time").orElse(now);
        int limit = parameters.limit();
        QueryResult result = series.query(expression(), time, QueryScope.NETWORK);
        // A string's answer has a time too.
        List<Series> found = result.type() == Type.STRING ? List.of(Series.of(Labels.EMPTY, time, 0)) : result.series();
        return cut(result, found, limit);
    }

    private QueryResult range() {
        long start = parameters.time("start").orElseThrow(Parameters.missing("start"));
        long end = parameters.time("end").orElseThrow(Parameters.missing("end"));
        long step = parameters.duration("step").orElseThrow(Parameters.missing("step"));
        int limit = parameters.limit();
        QueryResult result = series.queryRange(expression(), start, end, step, QueryScope.NETWORK);
        return cut(result, result.series(), limit);
    }

    private String expression() {
        if (parameters
                .duration("lookback_delta")
                .filter(millis -> millis != 300_000)
                .isPresent()) {
            throw new RequestRefusal(400, "The parameter lookback_delta can only be 5m. Use last_over_time instead.");
        }
        return parameters.text("query").orElseThrow(Parameters.missing("query"));
    }

    private QueryResult cut(QueryResult result, List<Series> found, int limit) {
        noteWarnings(result);
        return new QueryResult(result.type(), first(found, limit), result.text(), List.of(), List.of());
    }

    private void noteWarnings(QueryResult result) {
        warnings.addAll(result.warnings());
        if (!result.missing().isEmpty()) {
            warnings.add("The series of these members are missing or incomplete: %s."
                    .formatted(String.join(", ", result.missing())));
        }
    }

    private <T> List<T> limited(List<T> all) {
        return first(all, parameters.limit());
    }

    private <T> List<T> first(List<T> all, int limit) {
        if (all.size() <= limit) {
            return all;
        }
        // Grafana looks for these words.
        warnings.add("results truncated due to limit");
        return all.subList(0, limit);
    }

    private List<String> values(String label) {
        return distinct(label, labels -> Stream.of(labels.get(label)).filter(value -> !value.isEmpty()));
    }

    private List<String> distinct(String label, Function<Labels, Stream<String>> texts) {
        var having = new LabelMatcher(label, LabelMatcher.Type.NOT_EQUAL, "");
        return limited(find(Optional.of(having)).stream()
                .flatMap(texts)
                .distinct()
                .sorted()
                .toList());
    }

    /// @param otherwise selects the series if the request has no selector
    private Set<Labels> find(Optional<LabelMatcher> otherwise) {
        List<String> texts = parameters.all("match[]");
        if (texts.size() > MAX_SELECTORS) {
            throw new RequestRefusal(400, "The request exceeds the limit of " + MAX_SELECTORS + " parameters match[].");
        }
        List<List<LabelMatcher>> selectors = texts.isEmpty()
                ? List.of(List.of(otherwise.orElseThrow(Parameters.missing("match[]"))))
                : texts.stream().map(PromQl::selector).toList();
        long end = parameters.time("end").orElse(now + Duration.ofDays(1).toMillis());
        long start = parameters.time("start").orElse(Math.min(0, end));
        if (end < start && parameters.text("end").isPresent()) {
            throw new RequestRefusal(400, "The parameter end is before start.");
        }
        Set<Labels> found = new TreeSet<>();
        for (List<LabelMatcher> matchers : selectors) {
            QueryResult result = series.find(matchers, start, Math.max(start, end), QueryScope.NETWORK);
            noteWarnings(result);
            result.series().forEach(one -> found.add(one.labels()));
        }
        return found;
    }

    /// A client escapes a name with other characters, so that `U__a_2e_b` is `a.b`.
    private static String labelOf(String route) {
        Matcher label = LABEL_VALUES.matcher(route);
        if (!label.matches()) {
            throw new RequestRefusal(404, "There is no such route. Use query, query_range, series, labels or write.");
        }
        String name = label.group(1);
        return !name.startsWith("U__")
                ? name
                : ESCAPE.matcher(name.substring("U__".length()))
                        .replaceAll(escape -> Matcher.quoteReplacement(
                                escape.group(1) == null
                                        ? "_"
                                        : Character.toString(Integer.parseInt(escape.group(1), 16))));
    }
}
