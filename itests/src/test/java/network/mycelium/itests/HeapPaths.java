package network.mycelium.itests;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import org.netbeans.lib.profiler.heap.FieldValue;
import org.netbeans.lib.profiler.heap.Heap;
import org.netbeans.lib.profiler.heap.HeapFactory;
import org.netbeans.lib.profiler.heap.Instance;
import org.netbeans.lib.profiler.heap.JavaClass;

/// Reads from a dump of a heap what keeps class loaders alive.
final class HeapPaths {
    private HeapPaths() {}

    /// For each loader of a class with a word in its name, the shortest way to it from a root, in one line.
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
                .map(loader -> way(heap, loader))
                .toList();
    }

    private static String way(Heap heap, Instance loader) {
        Deque<String> steps = new ArrayDeque<>(List.of(loader.getJavaClass().getName()));
        Instance held = loader;
        while (!held.isGCRoot()) {
            Instance holder = held.getNearestGCRootPointer();
            if (holder == null) {
                return "no way from a root is in the dump";
            }
            steps.addFirst(step(holder, held));
            held = holder;
        }
        return heap.getGCRoot(held).getKind() + ": " + String.join(" > ", steps);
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
