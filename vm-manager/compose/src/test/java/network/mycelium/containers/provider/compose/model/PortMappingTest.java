package network.mycelium.containers.provider.compose.model;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/// The short syntax of `ports` in the Compose specification.
class PortMappingTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            3000                | ::3000/tcp
            3000-3001           | ::3000/tcp ::3001/tcp
            8000:80             | :8000:80/tcp
            9090-9091:8080-8081 | :9090:8080/tcp :9091:8081/tcp
            8000-9000:80        | :8000-9000:80/tcp
            127.0.0.1:8001:81   | 127.0.0.1:8001:81/tcp
            127.0.0.1::81       | 127.0.0.1::81/tcp
            127.0.0.1:5-6:7-8   | 127.0.0.1:5:7/tcp 127.0.0.1:6:8/tcp
            ::1:6000:60         | ::1:6000:60/tcp
            [::1]:6001:61       | ::1:6001:61/tcp
            6060:60/UDP         | :6060:60/udp
            65535:65535         | :65535:65535/tcp
            """)
    void a_short_form_gives_address_host_port_and_container_port(String text, String mappings) {
        assertThat(PortMapping.parse(text))
                .map(one -> "%s:%s:%d/%s".formatted(one.address(), one.published(), one.target(), one.protocol()))
                .containsExactly(mappings.split(" "));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "0", "65536", "65536:80", "81-80", "80:", "80/icmp", "80:80-81", "localhost:80:80"})
    void an_invalid_form_is_refused(String text) {
        assertThatIllegalArgumentException().isThrownBy(() -> PortMapping.parse(text));
    }
}
