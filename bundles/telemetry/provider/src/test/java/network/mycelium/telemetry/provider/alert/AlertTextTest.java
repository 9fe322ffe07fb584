package network.mycelium.telemetry.provider.alert;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AlertTextTest {
    @ParameterizedTest
    @CsvSource({"0,0s,0s,0s", "150,2m,2m,2m30s", "1799,29m,30m,29m59s", "14399,3h,4h,3h59m59s", "604740,6d,7d,167h59m"})
    void a_duration_is_rounded_for_its_purpose(long seconds, String age, String remaining, String exact) {
        Instant end = Instant.ofEpochSecond(seconds);
        assertThat(AlertText.age(Instant.EPOCH, end)).isEqualTo(age);
        assertThat(AlertText.remaining(Instant.EPOCH, end)).isEqualTo(remaining);
        assertThat(AlertText.exact(seconds * 1000)).isEqualTo(exact);
    }
}
