package network.mycelium.telemetry.core.promql;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import network.mycelium.telemetry.series.Labels;

/// Keeps the best values of one group at each step, for `topk` and `bottomk`. Of equal values, the earlier wins.
final class Ranking {
    private record Owner(Labels labels, boolean derived) {}

    /// What one place holds at each step.
    private static final class Place {
        final double[] values;
        final Owner[] owners;

        Place(int steps) {
            values = new double[steps];
            owners = new Owner[steps];
        }
    }

    private final Query query;
    private final Grid grid;
    private final double[] wanted;
    private final int sign;
    private final List<Place> places = new ArrayList<>();
    private final int[] taken;

    /// @param wanted the number of places at each step
    /// @param sign 1 for the greatest values, -1 for the least
    Ranking(Query query, Grid grid, double[] wanted, int sign) {
        this.query = query;
        this.grid = grid;
        this.wanted = wanted;
        this.sign = sign;
        taken = new int[grid.size()];
    }

    /// Enters a series, and returns by how many samples the ranking grew.
    int add(Row row) {
        int before = places.size();
        var owner = new Owner(row.labels(), row.derived());
        for (int step = 0; step < grid.size(); step++) {
            if (Row.isPresent(row.values()[step])) {
                insert(step, row.values()[step], owner);
            }
        }
        return (places.size() - before) * grid.size();
    }

    private void insert(int step, double value, Owner owner) {
        int at = taken[step];
        if (at + 1 <= wanted[step]) {
            if (taken[step]++ == places.size()) {
                places.add(new Place(grid.size()));
            }
        } else if (at > 0 && Statistics.beats(value, places.get(at - 1).values[step], sign)) {
            at--;
        } else {
            return;
        }
        for (; at > 0 && Statistics.beats(value, places.get(at - 1).values[step], sign); at--) {
            places.get(at).values[step] = places.get(at - 1).values[step];
            places.get(at).owners[step] = places.get(at - 1).owners[step];
        }
        query.worked(taken[step] - at);
        places.get(at).values[step] = value;
        places.get(at).owners[step] = owner;
    }

    /// Passes on each series that held a place, the best first.
    void finish(Consumer<Row> out) {
        Map<Owner, IntStream.Builder> won = new LinkedHashMap<>();
        for (int place = 0; place < places.size(); place++) {
            for (int step = 0; step < grid.size(); step++) {
                if (place < taken[step]) {
                    won.computeIfAbsent(places.get(place).owners[step], _ -> IntStream.builder())
                            .add(place * grid.size() + step);
                }
            }
        }
        won.forEach((owner, cells) -> {
            double[] values = grid.filled(Row.ABSENT);
            cells.build().forEach(cell -> {
                int step = cell % grid.size();
                if (Row.isPresent(values[step])) {
                    throw Row.duplicate(owner.labels);
                }
                values[step] = places.get(cell / grid.size()).values[step];
            });
            out.accept(new Row(owner.labels, owner.derived, values));
        });
    }
}
