package network.mycelium.support.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.io.IOException;
import java.net.URI;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProxiesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            ''                     | a.example             | true
            ''                     | LOCALHOST:1           | false
            ''                     | 127.9.9.9             | false
            ''                     | [::1]:1               | false
            ''                     | 127.0.0.1.example     | true
            *                      | a.example             | false
            *                      | 192.0.2.1             | false
            corp.example           | corp.example          | false
            corp.example           | a.CORP.example.:1     | false
            corp.example           | ann@a.corp.example    | false
            corp.example           | my_app.corp.example   | false
            corp.example           | xcorp.example         | true
            .corp.example          | corp.example          | false
            *.corp.example         | a.corp.example        | false
            a.example, b.example   | b.example             | false
            a.example b.example,   | b.example             | false
            a.example,,.           | b.example             | true
            one:5000               | one:5000              | false
            one:5000               | one:5001              | true
            one:443                | one                   | false
            192.0.2.1              | 192.0.2.1:1           | false
            2.1                    | 192.0.2.1             | true
            192.0.2.0/25           | 192.0.2.127           | false
            192.0.2.0/25           | 192.0.2.128           | true
            192.0.2.0/99           | 192.0.2.1             | true
            0.0.0.0/0              | a.example             | true
            2001:db8::1            | [2001:db8:0::1]:1     | false
            [2001:db8::1]:5000     | [2001:db8::1]:5000    | false
            [2001:db8::1]:5000     | [2001:db8::1]         | true
            fc00::/7               | [fd00::1]             | false
            """)
    void the_loopback_and_what_no_proxy_names_are_reached_directly(String exceptions, String host, boolean isProxied)
            throws IOException {
        var proxies = Proxies.of(Map.of("HTTPS_PROXY", "proxy.example:3128", "no_proxy", exceptions));
        assertThat(proxies.select(URI.create("https://" + host + "/")).isPresent())
                .isEqualTo(isProxied);
    }

    @Test
    void each_scheme_has_its_variable_and_a_setting_overrides_both() throws IOException {
        URI secure = URI.create("https://a.example");
        URI plain = URI.create("http://a.example");
        var proxies = Proxies.of(Map.of("HTTPS_PROXY", "upper:1", "https_proxy", "lower:1"));
        assertThat(proxies.select(secure)).contains(URI.create("http://upper:1"));
        assertThat(proxies.select(plain)).isEmpty();
        assertThat(Proxies.of(Map.of("http_proxy", "http://lower:1")).select(plain))
                .contains(URI.create("http://lower:1"));
        assertThat(proxies.overriddenBy("own.proxy", " ").select(secure)).contains(URI.create("http://upper:1"));
        assertThat(proxies.overriddenBy("own.proxy", "own:1").select(plain)).contains(URI.create("http://own:1"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"socks5://ann:secret@host:1", "http://ann:secret @host", "ann:secret@host:99999"})
    void an_invalid_proxy_is_refused_without_its_password_and_only_where_it_is_needed(String proxy) throws IOException {
        var proxies = Proxies.of(Map.of("HTTPS_PROXY", proxy));
        assertThat(proxies.select(URI.create("https://localhost/"))).isEmpty();
        assertThatIOException()
                .isThrownBy(() -> proxies.select(URI.create("https://a.example/")))
                .withMessageStartingWith("Invalid proxy in HTTPS_PROXY or HTTP_PROXY")
                .withMessageNotContaining("secret")
                .withNoCause();
    }
}
