package network.mycelium.node.setting;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettingFormatTest {
    private static Setting setting(String format) {
        return new Setting("key", "String", true, "", "Some text (format: %s)".formatted(format), "", "", List.of());
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            size;            10 GB;                                  1.5x
            multiaddr;       /ip4/0.0.0.0/tcp/0, /ip6/::/tcp/4001;   nonsense
            multiaddr;       /dns/node.example.org/tcp/4001/p2p/Qm1; node.example.org:4001
            multiaddr;       /ip4/10.0.0.7/udp/4001/quic-v1;         /ip4/10.0.0.256/tcp/1
            multiaddr;       /dnsaddr/example.org;                   /ip4/10.0.0.7/tcp/70000
            off | host:port; off, [::1]:8080, localhost:0;           8080
            cidr;            10.96.0.0/16;                           10.96.0.0
            name=fraction;   *=0.2, bft*=1;                          *=1.5
            name=count;      gpu=0;                                  gpu=-1
            even | emptiest; EVEN;                                   evne
            """)
    void a_value_is_checked_before_it_is_written_and_still_read_if_it_was_stored(
            String format, String valid, String invalid) {
        Setting setting = setting(format);

        assertThatCode(() -> setting.check(valid)).doesNotThrowAnyException();
        assertThatCode(() -> setting.check("")).doesNotThrowAnyException();
        assertThatThrownBy(() -> setting.check(valid + "," + invalid))
                .hasMessageStartingWith("key takes ")
                .hasMessageEndingWith(", not " + invalid);
        assertThat(setting.value(invalid)).isEqualTo(List.of(invalid));
    }
}
