package network.mycelium.telemetry.provider.sensor;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import network.mycelium.component.Lease;
import network.mycelium.telemetry.core.sensor.Sensor;
import network.mycelium.telemetry.sensor.SensorDriver;
import network.mycelium.telemetry.sensor.SensorListener;
import network.mycelium.telemetry.sensor.SensorSource;

/// Finds the [SensorDriver] of a type, and loads its component if necessary. Thread-safe.
final class SensorDrivers {
    static final String MQTT = "mqtt";
    /// The types that have options of their own.
    static final List<String> BUILT_IN = List.of(MQTT, Sensor.FILE, SimulatedDriver.TYPE);

    /// How long a loaded component may take to register its service.
    private static final Duration REGISTRATION = Duration.ofSeconds(10);

    final FileDriver files;
    private final BiFunction<String, String, CompletableFuture<Lease>> components;
    private final List<SensorDriver> services = new ArrayList<>();
    private final Map<Thread, SensorDriver> reading = new HashMap<>();
    /// The types whose components were loaded here. Each of their sensors takes a lease of its own.
    private final Set<String> loaded = new HashSet<>(List.of(MQTT));

    /// The component of a driver cannot be loaded. Unlike a source that fails, that is a fault of this node.
    static final class MissingDriverException extends IOException {
        private static final long serialVersionUID = 1;

        MissingDriverException(String type, String why) {
            super("The driver %s is not available: %s".formatted(type, why));
        }
    }

    /// One sensor's use of a driver, which keeps its component loaded. One thread at a time uses it.
    final class Handle implements AutoCloseable {
        private final String type;
        private final String holder;
        private final SimulatedDriver simulated = new SimulatedDriver();
        private Optional<Lease> lease = Optional.empty();

        private Handle(String type, String sensor) {
            this.type = type;
            holder = "sensor " + sensor;
        }

        SensorDriver driver() throws MissingDriverException, InterruptedException {
            if (type.equals(files.type()) || type.equals(simulated.type())) {
                return type.equals(files.type()) ? files : simulated;
            }
            if (lease.isEmpty() && needsLease(type)) {
                lease = Optional.of(acquire(type, holder));
            }
            Optional<SensorDriver> driver = await(type);
            if (driver.isEmpty()) {
                // The component was unloaded by force. The next attempt loads it again.
                close();
                throw new MissingDriverException(type, "its component provides no SensorDriver.");
            }
            return driver.get();
        }

        /// Ends when the driver's service goes, so that no thread stays in an unloaded bundle.
        void read(SensorSource source, SensorListener listener) throws IOException, InterruptedException {
            SensorDriver driver = driver();
            if (driver == files || driver == simulated) {
                driver.read(source, listener);
                return;
            }
            enter(driver);
            try {
                driver.read(source, listener);
            } catch (InterruptedException e) {
                if (isRegistered(driver)) {
                    throw e;
                }
                throw new MissingDriverException(type, "it was unloaded.");
            } finally {
                leave(driver);
            }
        }

        @Override
        public void close() {
            lease.ifPresent(Lease::close);
            lease = Optional.empty();
        }
    }

    /// @param components asks for a lease by component and holder
    SensorDrivers(FileDriver files, BiFunction<String, String, CompletableFuture<Lease>> components) {
        this.files = files;
        this.components = components;
    }

    Handle open(String type, String sensor) {
        return new Handle(type, sensor);
    }

    synchronized void add(SensorDriver service) {
        services.add(service);
        notifyAll();
    }

    synchronized void remove(SensorDriver service) {
        services.remove(service);
        reading.forEach((thread, driver) -> {
            if (driver.equals(service)) {
                thread.interrupt();
            }
        });
    }

    private synchronized boolean isRegistered(SensorDriver driver) {
        return services.contains(driver);
    }

    private synchronized void enter(SensorDriver driver) throws MissingDriverException {
        if (!isRegistered(driver)) {
            throw new MissingDriverException(driver.type(), "it was unloaded.");
        }
        reading.put(Thread.currentThread(), driver);
    }

    private synchronized void leave(SensorDriver driver) {
        reading.remove(Thread.currentThread());
        if (!isRegistered(driver)) {
            // That interrupt was meant for the driver, not for the sensor's loop.
            Thread.interrupted();
        }
    }

    private synchronized boolean needsLease(String type) {
        return loaded.contains(type) || find(type).isEmpty();
    }

    /// Waits interruptibly, because the component manager may be stopping this very bundle.
    private Lease acquire(String type, String holder) throws MissingDriverException, InterruptedException {
        CompletableFuture<Lease> future = components.apply(type, holder);
        try {
            Lease lease = future.get();
            synchronized (this) {
                loaded.add(type);
            }
            return lease;
        } catch (InterruptedException e) {
            if (!future.cancel(false) && !future.isCompletedExceptionally()) {
                future.join().close();
            }
            throw e;
        } catch (ExecutionException e) {
            throw new MissingDriverException(type, e.getCause().getMessage());
        }
    }

    private synchronized Optional<SensorDriver> await(String type) throws InterruptedException {
        long end = System.nanoTime() + REGISTRATION.toNanos();
        while (find(type).isEmpty() && end - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
        }
        return find(type);
    }

    private synchronized Optional<SensorDriver> find(String type) {
        return services.stream().filter(service -> service.type().equals(type)).findFirst();
    }
}
