package network.mycelium.kubernetes.core.schema.patch;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/// The order of a list after a strategic merge.
final class ListOrder {
    private ListOrder() {}

    /// The items that the patch names come in its order. Each of the others precedes the first of those that it
    /// preceded in the stored list. So new items come first, unless the patch names earlier ones.
    static List<Object> arranged(List<?> merged, List<?> patch, List<?> stored, Function<Object, String> key) {
        Map<String, Integer> inPatch = positions(patch, key);
        Map<String, Integer> inStored = positions(stored, key);
        List<Object> named = new ArrayList<>();
        List<Object> others = new ArrayList<>();
        merged.forEach(item -> (inPatch.containsKey(key.apply(item)) ? named : others).add(item));
        named.sort(Comparator.comparing(item -> inPatch.get(key.apply(item))));
        others.sort(Comparator.comparing(item -> inStored.getOrDefault(key.apply(item), stored.size())));
        List<Object> result = new ArrayList<>(merged.size());
        int next = 0;
        for (Object item : named) {
            int position = inStored.getOrDefault(key.apply(item), -1);
            while (next < others.size()
                    && inStored.getOrDefault(key.apply(others.get(next)), stored.size()) < position) {
                result.add(others.get(next++));
            }
            result.add(item);
        }
        result.addAll(others.subList(next, others.size()));
        return result;
    }

    /// The index of the first item with each key.
    static Map<String, Integer> positions(List<?> items, Function<Object, String> key) {
        Map<String, Integer> positions = new HashMap<>();
        for (int i = 0; i < items.size(); i++) {
            positions.putIfAbsent(key.apply(items.get(i)), i);
        }
        return positions;
    }
}
