package network.mycelium.itests.soak;

import static network.mycelium.itests.soak.Schedule.FOUNDER;

import java.io.IOException;
import java.time.Duration;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import network.mycelium.testkit.TestBundle;
import network.mycelium.testkit.TestNetwork;

/// A bundle on all nodes. A write is a directive that raises its setting, and so includes all earlier writes.
record DirectedBundle(Cluster cluster) implements Workload {
    private static final String METATYPE = """
            <MetaData xmlns="http://www.osgi.org/xmlns/metatype/v1.2.0">
              <OCD id="test.weather" name="Weather"><AD id="number" type="Long" default="0"/></OCD>
              <Designate pid="test.weather"><Object ocdref="test.weather"/></Designate>
            </MetaData>""";

    @Override
    public String name() {
        return "weather";
    }

    @Override
    public void deploy() throws Exception {
        TestBundle bundle =
                TestNetwork.weather("1.0.0").file("OSGI-INF/metatype/test.weather.xml", TestBundle.text(METATYPE));
        cluster.network.network.publish(cluster.node(FOUNDER), bundle);
        write(0);
    }

    @Override
    public OptionalInt write(long number) throws IOException {
        cluster.query(FOUNDER, "network", "direct", "weather", "--set", "test.weather/number=" + number);
        return OptionalInt.empty();
    }

    @Override
    public Set<Long> read() throws IOException {
        long lowest = Long.MAX_VALUE;
        for (int host : cluster.hosts()) {
            lowest = Math.min(
                    lowest,
                    cluster.rows(host, "node", "config", "test.weather")
                            .getFirst()
                            .optLong("directed"));
        }
        return LongStream.rangeClosed(1, lowest).boxed().collect(Collectors.toSet());
    }

    @Override
    public Duration interval() {
        return Duration.ofSeconds(30);
    }

    @Override
    public OptionalInt needs() {
        return OptionalInt.of(FOUNDER);
    }

    @Override
    public boolean isEventuallyConsistent() {
        return true;
    }
}
