package network.mycelium.component.provider.framework;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Lists the virtual threads of this process from the JDK's thread containers, whose package `jvm.options` exports.
///
/// The only public way, `HotSpotDiagnosticMXBean.dumpThreads`, crashes JDK 25 if a thread ends during the dump.
final class VirtualThreads {
    private VirtualThreads() {}

    /// @throws ReflectiveOperationException if the JVM does not export `jdk.internal.vm`
    static List<Thread> all() throws ReflectiveOperationException {
        Class<?> container = internal("ThreadContainer");
        List<Object> containers = new ArrayList<>();
        containers.add(internal("ThreadContainers").getMethod("root").invoke(null));
        List<Thread> threads = new ArrayList<>();
        while (!containers.isEmpty()) {
            Object next = containers.removeLast();
            ((Stream<?>) container.getMethod("children").invoke(next)).forEach(containers::add);
            ((Stream<?>) container.getMethod("threads").invoke(next))
                    .map(Thread.class::cast)
                    .filter(Thread::isVirtual)
                    .forEach(threads::add);
        }
        return threads;
    }

    private static Class<?> internal(String name) throws ClassNotFoundException {
        return Class.forName("jdk.internal.vm." + name, true, null);
    }
}
