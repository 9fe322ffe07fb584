package network.mycelium.itests;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.netbeans.lib.profiler.heap.FieldValue;
import org.netbeans.lib.profiler.heap.Heap;
import org.netbeans.lib.profiler.heap.HeapFactory;
import org.netbeans.lib.profiler.heap.Instance;
import org.netbeans.lib.profiler.heap.JavaClass;

/// Reads from a dump of a heap what keeps class loaders alive.
final class HeapPaths {
    private HeapPaths() {}

    /// For each loader of a class with a word in its name, the shortest way to it from a root, in one line. It omits
    /// a loader that no chain of strong references reaches.
    static List<String> toLoadersOf(Path dump, String word) throws IOException {
        Heap heap = HeapFactory.createHeap(dump.toFile());
        List<JavaClass> classes = new ArrayList<>();
        for (Object loaded : heap.getAllClasses()) {
            classes.add((JavaClass) loaded);
        }
        return classes.stream()
                .filter(loaded -> loaded.getName().contains(word))
                .map(JavaClass::getClassLoader)
                .filter(Objects::nonNull)
                .distinct()
                .flatMap(loader -> way(heap, loader).stream())
                .toList();
    }

    private static Optional<String> way(Heap heap, Instance loader) {
        Deque<String> steps = new ArrayDeque<>(List.of(loader.getJavaClass().getName()));
        Instance held = loader;
        while (!held.isGCRoot()) {
            Instance holder = held.getNearestGCRootPointer();
            if (holder == null) {
                return Optional.empty();
            }
            steps.addFirst(step(holder, held));
            held = holder;
        }
        return Optional.of(heap.getGCRoot(held).getKind() + ": " + String.join(" > ", steps));
    }

    /// The field that holds, or the class of an array.
    private static String step(Instance holder, Instance held) {
        for (Object reference : held.getReferences()) {
            if (reference instanceof FieldValue value && holder.equals(value.getDefiningInstance())) {
                return value.getField().getDeclaringClass().getName() + "."
                        + value.getField().getName();
            }
        }
        return holder.getJavaClass().getName();
    }
}
