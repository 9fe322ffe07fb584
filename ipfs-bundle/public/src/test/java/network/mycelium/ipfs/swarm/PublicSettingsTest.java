package network.mycelium.ipfs.swarm;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.Stream;
import network.mycelium.libp2p.Multiaddr;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PublicSettingsTest {
    @ParameterizedTest
    @CsvSource({
        "default, /ip4/10.0.0.7/tcp/4001, /ip4/0.0.0.0/tcp/4002 /ip6/::/tcp/4002",
        "default, /ip6/fd00::7/tcp/4001, /ip4/0.0.0.0/tcp/4002 /ip6/::/tcp/4002",
        "default, /ip4/10.0.0.7/tcp/40010, ",
        "/ip4/10.0.0.7/tcp/4001, /ip4/10.0.0.7/tcp/4001, "
    })
    void only_the_default_port_gives_way_and_only_to_the_members_host(String listen, String members, String expected)
            throws Exception {
        String[] asked = listen.equals("default")
                ? (String[]) PublicConfig.class.getMethod("listen").getDefaultValue()
                : new String[] {listen};
        var settings =
                new PublicSettings(List.of(), parse(asked), List.of(), true, PublicSettings.Mode.AUTO, false, 0, 64);

        assertThat(settings.fallback(parse(members)).orElse(null))
                .isEqualTo(expected == null ? null : parse(expected.split(" ")));
    }

    private static List<Multiaddr> parse(String... addresses) {
        return Stream.of(addresses).map(Multiaddr::parse).toList();
    }
}
