package network.mycelium.telemetry.models.worker;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;

/// What a model declares about a tensor.
///
/// @param shape a negative dimension has any length. Empty for a scalar, and for a tensor of any shape
record TensorSpec(String name, ElementType type, List<Long> shape) {
    /// Returns the shape of some data, with the dimensions of length 1 that its author left out.
    List<Long> fit(List<Long> given) throws InvalidDataException {
        if (shape.isEmpty()) {
            return given;
        }
        if (given.size() <= shape.size()) {
            List<Long> ones = Collections.nCopies(shape.size() - given.size(), 1L);
            List<Long> row = concat(ones, given);
            if (accepts(row)) {
                return row;
            }
            List<Long> column = concat(given, ones);
            if (shape.getLast() == 1 && accepts(column)) {
                return column;
            }
        }
        throw new InvalidDataException("The input \"%s\" has the shape %s, and the model expects %s."
                .formatted(name, text(given), text(shape)));
    }

    private static List<Long> concat(List<Long> first, List<Long> second) {
        List<Long> both = new ArrayList<>(first);
        both.addAll(second);
        return both;
    }

    private boolean accepts(List<Long> lengths) {
        for (int i = 0; i < shape.size(); i++) {
            if (shape.get(i) >= 0 && !shape.get(i).equals(lengths.get(i))) {
                return false;
            }
        }
        return true;
    }

    private static String text(List<Long> lengths) {
        return lengths.stream()
                .map(length -> length < 0 ? "?" : length.toString())
                .collect(Collectors.joining(",", "[", "]"));
    }

    /// Such as `X: float32[?,3]`.
    @Override
    public String toString() {
        return name + ": " + type.text() + (shape.isEmpty() ? "" : text(shape));
    }
}
