package network.mycelium.spores.core.latent;

import java.util.List;
import java.util.Map;
import network.mycelium.libp2p.Multiaddr;
import network.mycelium.libp2p.PeerId;
import network.mycelium.spores.core.latent.Attendance.Outage;
import network.mycelium.spores.core.latent.LatentRecord.Offer;
import network.mycelium.spores.core.latent.LatentRecord.Opinion;
import network.mycelium.spores.core.latent.LatentRecord.Usage;
import network.mycelium.spores.service.Health;
import network.mycelium.spores.service.Service;

/// Records to begin a test with.
public final class Samples {
    static final long CLOCK = 1_700_000_000_000L;
    static final int LIFE = 300;

    private Samples() {}

    public static Offer offer(String name) {
        return new Offer(new Service(name, "/" + name + "/1.0.0", Map.of("region", "north")), Health.PASSING);
    }

    static LatentRecord record(long number) {
        return record(number, 90, new Attendance(3600, 3500, List.of(new Outage(200, 100, 1))));
    }

    static LatentRecord record(long number, int health, Attendance presence) {
        return new LatentRecord(
                number,
                CLOCK + number,
                List.of(Multiaddr.parse("/ip4/192.0.2.7/tcp/4001")),
                health,
                new Usage(10, 20, 30),
                CLOCK,
                0,
                presence,
                12,
                List.of(new Opinion(Signers.peer(3), 50)),
                List.of(Signers.peer(4)),
                List.of(offer("weather")));
    }

    static SignedRecord signed(PeerId author, LatentRecord record) {
        return SignedRecord.sign(record, new Signers(author));
    }

    static UnverifiedRecord told(PeerId author, LatentRecord record) {
        return told(signed(author, record));
    }

    static UnverifiedRecord told(SignedRecord signed) {
        return new UnverifiedRecord(signed.author(), signed.envelope(), LIFE);
    }
}
