package network.mycelium.containers.provider.command;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.function.Supplier;
import network.mycelium.containers.provider.deploy.ReplicaLocator;
import network.mycelium.containers.provider.remote.ContainerRequest;
import network.mycelium.containers.provider.remote.Reach;
import network.mycelium.containers.provider.remote.Streams;
import network.mycelium.containers.runtime.RuntimeFault;

/// Reads the logs of several containers at once, line by line.
record LogReader(Reach reach, PrintStream out) {
    /// A longer line is broken there.
    private static final int MAX_LINE = 16 << 10;

    /// @param named whether each line begins with the name of its replica
    void read(
            List<ReplicaLocator.Place> places, Function<ReplicaLocator.Place, ContainerRequest> request, boolean named)
            throws Exception {
        try (ExecutorService readers = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Future<Integer>> all = new ArrayList<>();
            for (ReplicaLocator.Place place : places) {
                all.add(readers.submit(() -> {
                    try (OutputStream lines = lines(out, () -> named ? place.name() + "  " : "")) {
                        return read(place, request.apply(place), lines, named);
                    }
                }));
            }
            try {
                await(all);
            } finally {
                readers.shutdownNow();
            }
        }
    }

    /// @throws Exception as the first that failed
    static void await(Collection<? extends Future<?>> readers) throws Exception {
        try {
            for (Future<?> each : readers) {
                each.get();
            }
        } catch (ExecutionException e) {
            throw e.getCause() instanceof Exception cause ? cause : e;
        }
    }

    /// @param others whether others are read too, which one that cannot be read does not end
    private int read(ReplicaLocator.Place place, ContainerRequest request, OutputStream lines, boolean others)
            throws RuntimeFault, IOException, InterruptedException {
        try {
            return reach.run(place.node(), request, Streams.to(lines));
        } catch (RuntimeFault | IOException e) {
            if (!others) {
                throw e;
            }
            tell(lines, e);
            return 1;
        }
    }

    static void tell(OutputStream lines, Exception why) throws IOException {
        lines.write("(no log: %s)\n".formatted(why.getMessage()).getBytes(StandardCharsets.UTF_8));
    }

    /// Writes whole lines, so that those of several containers do not mix. For one thread.
    ///
    /// @param name what each line begins with
    static OutputStream lines(PrintStream out, Supplier<String> name) {
        return new Lines(out, name);
    }

    private static final class Lines extends OutputStream {
        private final PrintStream out;
        private final Supplier<String> name;
        private final ByteArrayOutputStream line = new ByteArrayOutputStream();

        Lines(PrintStream out, Supplier<String> name) {
            this.out = out;
            this.name = name;
        }

        @Override
        public void write(int b) throws IOException {
            if (b == '\n' || line.size() == MAX_LINE) {
                end();
            }
            if (b != '\n') {
                line.write(b);
            }
        }

        private void end() throws IOException {
            String text = line.toString(StandardCharsets.UTF_8);
            synchronized (out) {
                // A console ends its lines with a carriage return, which would be shown as an escape.
                out.println(name.get() + (text.endsWith("\r") ? text.substring(0, text.length() - 1) : text));
                if (out.checkError()) {
                    throw new IOException("The caller closed the log stream");
                }
            }
            line.reset();
        }

        @Override
        public void close() throws IOException {
            if (line.size() > 0) {
                end();
            }
        }
    }
}
