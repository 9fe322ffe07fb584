package network.mycelium.support.address;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class AddressScopeTest {
    /// The blocks of IANA's IPv4 and IPv6 special-purpose address registries, then multicast and site-local ones.
    /// The anycast addresses within the IETF's protocol assignments may be answered within a site,
    /// so they are not public.
    @ParameterizedTest
    @CsvSource(textBlock = """
            0.0.0.0/8,          UNROUTABLE,    false, This network
            10.0.0.0/8,         PRIVATE,       false, Private-Use
            100.64.0.0/10,      PRIVATE,       false, Shared Address Space
            127.0.0.0/8,        LOOPBACK,      false, Loopback
            169.254.0.0/16,     UNROUTABLE,    false, Link Local
            172.16.0.0/12,      PRIVATE,       false, Private-Use
            192.0.0.0/24,       UNROUTABLE,    false, IETF Protocol Assignments
            192.0.0.9/32,       UNROUTABLE,    false, Port Control Protocol Anycast
            192.0.2.0/24,       DOCUMENTATION, true,  TEST-NET-1
            192.31.196.0/24,    GLOBAL,        true,  AS112-v4
            192.52.193.0/24,    GLOBAL,        true,  AMT
            192.88.99.0/24,     UNROUTABLE,    false, 6to4 Relay Anycast
            192.168.0.0/16,     PRIVATE,       false, Private-Use
            192.175.48.0/24,    GLOBAL,        true,  Direct Delegation AS112 Service
            198.18.0.0/15,      UNROUTABLE,    false, Benchmarking
            198.51.100.0/24,    DOCUMENTATION, true,  TEST-NET-2
            203.0.113.0/24,     DOCUMENTATION, true,  TEST-NET-3
            240.0.0.0/4,        UNROUTABLE,    false, Reserved and Limited Broadcast
            ::1/128,            LOOPBACK,      false, Loopback
            ::/128,             UNROUTABLE,    false, Unspecified
            64:ff9b:1::/48,     UNROUTABLE,    false, Local-use IPv4-IPv6 Translation
            100::/64,           UNROUTABLE,    false, Discard-Only
            2001::/23,          UNROUTABLE,    false, IETF Protocol Assignments
            2001::/32,          UNROUTABLE,    false, Teredo
            2001:1::1/128,      UNROUTABLE,    false, Port Control Protocol Anycast
            2001:2::/48,        UNROUTABLE,    false, Benchmarking
            2001:db8::/32,      DOCUMENTATION, true,  Documentation
            2620:4f:8000::/48,  GLOBAL,        true,  Direct Delegation AS112 Service
            3fff::/20,          DOCUMENTATION, true,  Documentation
            5f00::/16,          UNROUTABLE,    false, Segment Routing SIDs
            fc00::/7,           PRIVATE,       false, Unique-Local
            fe80::/10,          UNROUTABLE,    false, Link-Local Unicast
            224.0.0.0/4,        UNROUTABLE,    false, Multicast
            ff00::/8,           UNROUTABLE,    false, Multicast
            fec0::/10,          UNROUTABLE,    false, Site-Local
            """)
    void both_ends_of_a_special_block_have_its_scope(String block, AddressScope scope, boolean isPublic, String name)
            throws UnknownHostException {
        AddressRange range = AddressRange.parse(block);
        byte[] last = range.first().getAddress();
        for (int bit = range.prefix(); bit < Byte.SIZE * last.length; bit++) {
            last[bit / Byte.SIZE] |= (byte) (0x80 >> (bit % Byte.SIZE));
        }
        for (InetAddress address : List.of(range.first(), InetAddress.getByAddress(last))) {
            assertThat(AddressScope.of(address)).as("%s: %s", name, address).isEqualTo(scope);
            assertThat(AddressScope.isPublic(address))
                    .as("%s: %s", name, address)
                    .isEqualTo(isPublic);
        }
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            9.255.255.255,   11.0.0.0
            100.63.255.255,  100.128.0.0
            126.255.255.255, 128.0.0.0
            169.253.255.255, 169.255.0.0
            172.15.255.255,  172.32.0.0
            192.167.255.255, 192.169.0.0
            198.17.255.255,  198.20.0.0
            1.0.0.0,         223.255.255.255
            2000::,          2001:200::
            2001:db7:ffff::, 2001:db9::
            """)
    void the_neighbours_of_special_blocks_are_global(String one, String other) {
        assertThat(List.of(one, other))
                .map(InetAddress::ofLiteral)
                .map(AddressScope::of)
                .containsOnly(AddressScope.GLOBAL);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            ::ffff:10.0.0.1,    PRIVATE,    false
            ::ffff:11.0.0.1,    GLOBAL,     true
            ::10.0.0.1,         UNROUTABLE, false
            64:ff9b::11.0.0.1,  TRANSLATED, true
            64:ff9b::10.0.0.1,  UNROUTABLE, false
            64:ff9b::127.0.0.1, UNROUTABLE, false
            2002:b00:1::,       TRANSLATED, true
            2002:a00:1::,       UNROUTABLE, false
            """)
    void an_embedded_ipv4_address_decides(String text, AddressScope scope, boolean isPublic) {
        assertThat(AddressScope.of(InetAddress.ofLiteral(text))).isEqualTo(scope);
        assertThat(AddressScope.isPublic(InetAddress.ofLiteral(text))).isEqualTo(isPublic);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "example.invalid", "10.0.0.0/33", "10.0.0.0/-1", "10.0.0.0/", "::/129"})
    void an_invalid_range_is_refused(String text) {
        assertThatIllegalArgumentException().isThrownBy(() -> AddressRange.parse(text));
    }
}
