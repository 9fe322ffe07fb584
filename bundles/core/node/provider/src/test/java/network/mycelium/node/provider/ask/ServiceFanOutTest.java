package network.mycelium.node.provider.ask;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.Closeable;
import java.io.IOException;
import java.time.Duration;
import java.util.AbstractList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ServiceFanOutTest {
    @Test
    void a_failure_names_the_bundle_or_else_the_class_of_its_service() throws Exception {
        Closeable registered = () -> {
            throw new IOException("no disk");
        };
        Closeable other = () -> {
            throw new IOException("x".repeat(100_000));
        };
        var fanOut = new ServiceFanOut<>(Registry.with(registered), Closeable.class, Duration.ofSeconds(50), source -> {
            source.close();
            return "closed";
        });

        var answers = fanOut.ask(List.<Closeable>of(() -> {}, registered, other));

        assertThat(answers.get(0).value()).contains("closed");
        assertThat(answers.get(1).problem()).isEqualTo("no disk");
        assertThat(answers.get(1).bundle()).isEqualTo("test.bad");
        assertThat(answers.get(2).problem()).hasSizeLessThan(10_000);
        assertThat(answers.get(2).bundle()).contains("ServiceFanOutTest");
    }

    @Test
    void values_have_a_bound_however_they_are_made() throws Exception {
        assertThat(Texts.bounded(List.of("short", 1))).isEqualTo(List.of("short", 1));
        assertThatThrownBy(() -> Texts.bounded("x".repeat(100_000))).hasMessageContaining("more than 32 KiB");
        List<String> endless = new AbstractList<>() {
            @Override
            public String get(int index) {
                return "again";
            }

            @Override
            public int size() {
                return Integer.MAX_VALUE;
            }
        };
        assertThatThrownBy(() -> Texts.bounded(endless)).hasMessageContaining("more than 32 KiB");
        assertThat(Texts.cut("x".repeat(2000))).hasSize(1000).endsWith("…");
    }
}
