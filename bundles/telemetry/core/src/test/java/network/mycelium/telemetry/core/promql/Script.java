package network.mycelium.telemetry.core.promql;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import network.mycelium.telemetry.core.promql.syntax.QueryLimits;
import network.mycelium.telemetry.series.QueryException;
import network.mycelium.telemetry.series.QueryResult;
import network.mycelium.telemetry.series.Sample;

/// Runs a script in the format of Prometheus's `promqltest`, and sorts its cases by outcome.
final class Script {
    private static final Pattern EVAL = Pattern.compile(
            "eval(?:_(\\w+))?\\s+(?:instant\\s+at\\s+(\\S+)|range\\s+from\\s+(\\S+)\\s+to\\s+(\\S+)\\s+step\\s+(\\S+))"
                    + "\\s+(.+)");
    /// The histogram `mixed` repeats a bound, and Prometheus expects different results for its two forms.
    private static final Pattern HAS_CLASSIC_FORM = Pattern.compile("histogram_(quantile|fraction)\\((?!.*mixed).*");

    private static final long MINUTE = 60_000;

    final List<String> passed = new ArrayList<>();
    /// Cases with native histograms that passed on the classic buckets, or on the floats alone.
    final List<String> adapted = new ArrayList<>();

    final List<String> failed = new ArrayList<>();
    final List<String> experimental = new ArrayList<>();
    final List<String> nativeHistograms = new ArrayList<>();

    private final QueryEngine engine = new QueryEngine(QueryLimits.DEFAULT);
    private ScriptData data;

    Script run(String name, String text) {
        data = new ScriptData();
        List<String> lines = text.lines().map(String::strip).toList();
        for (int at = 0; at < lines.size(); ) {
            String command = lines.get(at++);
            String where = name + ":" + at + " " + command;
            if (command.isEmpty() || command.startsWith("#")) {
                continue;
            }
            List<String> body = new ArrayList<>();
            while (at < lines.size() && !lines.get(at).matches("|#.*|clear|(load|eval)\\w*\\s.*")) {
                body.add(lines.get(at++));
            }
            run(command, body, where);
        }
        return this;
    }

    private void run(String command, List<String> body, String where) {
        Matcher eval = EVAL.matcher(command);
        if (command.equals("clear")) {
            data = new ScriptData();
        } else if (command.startsWith("load")) {
            long interval = PromQl.duration(command.split("\\s+", 2)[1]);
            body.forEach(line -> data.load(line, interval, command.startsWith("load_with_nhcb")));
        } else if (eval.matches()) {
            try {
                outcome(eval, body).add(where);
            } catch (QueryException | AssertionError e) {
                failed.add(where + "\n    " + e.getMessage());
            }
        } else {
            throw new IllegalArgumentException("Unknown command at " + where);
        }
    }

    private List<String> outcome(Matcher eval, List<String> body) {
        String mode = Objects.requireNonNullElse(eval.group(1), "");
        String query = eval.group(6);
        List<String> outcome = passed;
        try {
            if (PromQl.selectors(query).stream().anyMatch(data::hasMixedSamples)) {
                return nativeHistograms;
            } else if (PromQl.selectors(query).stream().anyMatch(data::hasConvertedHistogram)) {
                if (!HAS_CLASSIC_FORM.matcher(query).matches()) {
                    return nativeHistograms;
                }
                query = classicForm(query);
                outcome = adapted;
            } else if (PromQl.selectors(query).stream().anyMatch(data::hasNativeSamples)) {
                outcome = adapted;
            }
            QueryResult result = eval.group(2) == null ? range(eval, query, body) : instant(eval, query, mode, body);
            assertThat(mode).as("The query succeeded").isNotEqualTo("fail");
            assertThat(result.warnings().isEmpty()).as("no warnings").isNotEqualTo(mode.equals("warn"));
        } catch (QueryException e) {
            if (e.getMessage().contains("is experimental")) {
                return experimental;
            }
            if (!mode.equals("fail")) {
                throw e;
            }
        }
        return outcome;
    }

    /// Selects the buckets instead of the native histogram that Prometheus makes of them, and keeps `le` in sums.
    private String classicForm(String query) {
        String buckets = query;
        for (String name : data.convertedNames()) {
            buckets = buckets.replaceAll("\\b" + name + "\\b(\\\\+d\\*)?", "$0_bucket");
        }
        return buckets.contains(" by (")
                ? buckets.replace(" by (", " by (le, ")
                : buckets.replaceAll("\\b(sum|avg)\\(", "$1 by (le) (");
    }

    private QueryResult range(Matcher eval, String query, List<String> body) {
        long start = PromQl.duration(eval.group(3));
        long step = PromQl.duration(eval.group(5));
        QueryResult result = engine.range(data, query, start, PromQl.duration(eval.group(4)), step, () -> false);
        compare(samples(result), expected(body, start, step), false);
        return result;
    }

    /// As Prometheus does, this also runs the case as the middle step of a range query.
    private QueryResult instant(Matcher eval, String query, String mode, List<String> body) {
        long time = PromQl.duration(eval.group(2));
        QueryResult result = engine.instant(data, query, time, () -> false);
        compare(samples(result), expected(body, time, 1), mode.equals("ordered"));
        if (!query.contains("start()") && !query.contains("end()")) {
            List<Sample> steps = samples(engine.range(data, query, time - MINUTE, time + MINUTE, MINUTE, () -> false));
            compare(steps.stream().filter(sample -> sample.time() == time).toList(), expected(body, time, 1), false);
        }
        return result;
    }

    static List<Sample> samples(QueryResult result) {
        return result.series().stream()
                .flatMap(series -> IntStream.range(0, series.size())
                        .mapToObj(i -> new Sample(series.labels(), series.time(i), series.value(i))))
                .toList();
    }

    private static List<Sample> expected(List<String> body, long start, long step) {
        return body.stream()
                .map(ScriptData.Line::parse)
                .flatMap(line -> IntStream.range(0, line.values().size())
                        .filter(i -> line.values().get(i) != null)
                        .mapToObj(i -> new Sample(
                                line.labels(), start + i * step, line.values().get(i))))
                .toList();
    }

    static void compare(List<Sample> actual, List<Sample> expected, boolean ordered) {
        Comparator<Sample> order = ordered ? (_, _) -> 0 : Comparator.comparing(Sample::labels);
        List<Sample> left = actual.stream().sorted(order).toList();
        List<Sample> right = expected.stream().sorted(order).toList();
        if (left.size() != right.size()
                || !IntStream.range(0, left.size()).allMatch(i -> same(left.get(i), right.get(i)))) {
            throw new AssertionError("Expected " + right + " but got " + left);
        }
    }

    /// Prometheus's tests allow this relative error.
    private static boolean same(Sample a, Sample b) {
        double x = a.value();
        double y = b.value();
        boolean close = Double.isFinite(x - y) && Math.abs(x - y) <= 1e-6 * Math.abs(x) + 1e-6 * Math.abs(y);
        return a.labels().equals(b.labels()) && a.time() == b.time() && (close || Double.compare(x, y) == 0);
    }
}
