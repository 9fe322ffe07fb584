package network.mycelium.itests.soak;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import network.mycelium.testkit.hosts.ContainerNetwork;

/// Five fixed events of the soak, for a running network with three voters and the image `busybox`. Each strikes the
/// host that writes to a replicated volume.
public final class ShortSoak {
    private ShortSoak() {}

    public static void run(ContainerNetwork network, Path temp) throws Exception {
        try (var soak = new Soak(network, temp, Path.of("target/soak/short").toAbsolutePath(), "five fixed events")) {
            var notes = new Guestbook(soak.cluster, "notes", "data:/data:replicated,size=1G", 8080);
            soak.workloads.deploy(notes);
            soak.workloads.deploy(new Guestbook(soak.cluster, "local", "data:/data", 8081));
            soak.workloads.deploy(new Keys(soak.cluster));
            soak.run(new Round(List.of(), false), Duration.ZERO);
            for (List<Kind> kinds : List.of(
                    List.of(Kind.SCALE_TO_ZERO, Kind.FIREWALL_RELOAD),
                    List.of(Kind.MAINTENANCE),
                    List.of(Kind.UNDEPLOY),
                    List.of(Kind.POWER_CUT))) {
                int host = notes.host();
                List<Event> events = kinds.stream()
                        .map(kind -> new Event(kind, host, kind == Kind.UNDEPLOY ? 1 : 0))
                        .toList();
                soak.run(new Round(events, true), Duration.ZERO);
            }
            soak.report.assertClean();
        }
    }
}
