package network.mycelium.storage.provider.stores;

import static org.assertj.core.api.Assertions.assertThat;

import network.mycelium.storage.provider.stores.StoreFolder.Description;
import org.junit.jupiter.api.Test;

class ReservedQuotaTest {
    private static final long MIB = 1 << 20;
    private static final long GIB = 1 << 30;

    @Test
    void only_the_default_quota_of_a_log_on_a_small_disk_is_reserved_in_part() {
        assertThat(ReservedQuota.bytes(new Description("log", 512 * MIB, 0), GIB))
                .isEqualTo(16 * MIB);
        assertThat(ReservedQuota.bytes(new Description("log", MIB, 0), GIB)).isEqualTo(MIB);

        assertThat(ReservedQuota.bytes(new Description("log", 512 * MIB, 0), 4 * GIB))
                .isEqualTo(512 * MIB);
        assertThat(ReservedQuota.bytes(new Description("log", 512 * MIB, 0), 0)).isEqualTo(512 * MIB);
        assertThat(ReservedQuota.bytes(new Description("log", 512 * MIB, 100 * MIB), GIB))
                .isEqualTo(100 * MIB);
        assertThat(ReservedQuota.bytes(new Description("blocks", 512 * MIB, 0), GIB))
                .isEqualTo(512 * MIB);
    }
}
