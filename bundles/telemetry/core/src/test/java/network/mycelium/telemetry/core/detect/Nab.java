package network.mycelium.telemetry.core.detect;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.TreeSet;
import java.util.function.Function;
import network.mycelium.telemetry.series.Labels;
import network.mycelium.telemetry.series.Series;
import org.json.JSONArray;
import org.json.JSONObject;

/// The files of the Numenta Anomaly Benchmark, and its scoring with the standard profile (`nab/sweeper.py`).
final class Nab {
    private static final double FALSE_POSITIVE = 0.11;
    private static final double FALSE_NEGATIVE = 1;

    /// The first and the last row of a labelled anomaly.
    record Window(int first, int last) {
        int width() {
            return last - first + 1;
        }
    }

    record Case(String name, Series series, List<Window> windows) {}

    private Nab() {}

    /// The files that `combined_windows.json` in this directory names.
    static List<Case> read(Path directory) throws IOException {
        var labels = new JSONObject(Files.readString(directory.resolve("combined_windows.json")));
        List<Case> cases = new ArrayList<>();
        for (String name : new TreeSet<>(labels.keySet())) {
            List<String[]> rows = Files.readAllLines(directory.resolve(name)).stream()
                    .skip(1)
                    .map(line -> line.split(",", -1))
                    .toList();
            List<Long> times = rows.stream().map(row -> time(row[0])).toList();
            List<Window> windows = new ArrayList<>();
            for (Object window : labels.getJSONArray(name)) {
                var limits = (JSONArray) window;
                windows.add(
                        new Window(times.indexOf(time(limits.getString(0))), times.indexOf(time(limits.getString(1)))));
            }
            var series = new Series(
                    Labels.of(Labels.NAME, "value"),
                    times.stream().mapToLong(Long::longValue).toArray(),
                    rows.stream().mapToDouble(row -> Double.parseDouble(row[1])).toArray(),
                    rows.size());
            cases.add(new Case(name, series, windows));
        }
        return cases;
    }

    private static long time(String text) {
        return 1000 * LocalDateTime.parse(text.replace(' ', 'T')).toEpochSecond(ZoneOffset.UTC);
    }

    /// The rows at which the rule `anomaly_score > 0.9` is true.
    static boolean[] detect(Series series, boolean watched) {
        var scorer = new SeriesScorer(series.labels().metric(), new Detector());
        scorer.watch(watched);
        boolean[] detections = new boolean[series.size()];
        for (int i = 0; i < series.size(); i++) {
            detections[i] = scorer.score(series.time(i), series.value(i)) > Detector.THRESHOLD;
        }
        return detections;
    }

    /// 0 for no detections, and 100 for one at the start of each window and no others.
    static double score(List<Case> cases, Function<Series, boolean[]> detector) {
        int windows = cases.stream().mapToInt(one -> one.windows.size()).sum();
        double raw = cases.stream()
                .mapToDouble(one -> rawScore(one.windows, detector.apply(one.series)))
                .sum();
        return 100 * (raw + FALSE_NEGATIVE * windows) / (windows + FALSE_NEGATIVE * windows);
    }

    /// Each window counts its earliest detection. A detection outside costs less shortly after a window.
    static double rawScore(List<Window> windows, boolean[] detections) {
        double[] best = new double[windows.size()];
        Arrays.fill(best, -FALSE_NEGATIVE);
        double penalties = 0;
        int probation = (int) (0.15 * Math.min(detections.length, 5000));
        for (int row = probation, at = -1; row < detections.length; row++) {
            while (at + 1 < windows.size() && windows.get(at + 1).first <= row) {
                at++;
            }
            if (!detections[row]) {
                continue;
            }
            if (at < 0) {
                penalties -= FALSE_POSITIVE;
            } else if (row <= windows.get(at).last) {
                double position =
                        (row - windows.get(at).last - 1.0) / windows.get(at).width();
                best[at] = Math.max(best[at], sigmoid(position) / sigmoid(-1));
            } else {
                penalties += FALSE_POSITIVE
                        * sigmoid(
                                (row - windows.get(at).last) / (windows.get(at).width() - 1.0));
            }
        }
        return penalties + Arrays.stream(best).sum();
    }

    private static double sigmoid(double position) {
        return position > 3 ? -1 : 2 / (1 + Math.exp(5 * position)) - 1;
    }
}
