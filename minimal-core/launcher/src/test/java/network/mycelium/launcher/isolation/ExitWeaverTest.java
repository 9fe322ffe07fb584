package network.mycelium.launcher.isolation;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.file.Path;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ExitWeaverTest {
    /// With branches, a loop and a handler, so that it needs its stack maps.
    public static final class Exiting implements IntUnaryOperator {
        @Override
        public int applyAsInt(int way) {
            int sum = 0;
            for (int i = 0; i < way; i++) {
                try {
                    switch (way) {
                        case 1 -> System.exit(3);
                        case 2 -> Runtime.getRuntime().exit(i > 0 ? 3 : 4);
                        case 3 -> ((Runnable) () -> System.exit(3)).run();
                        default -> sum += i;
                    }
                } catch (IllegalStateException e) {
                    sum = -1;
                }
            }
            return sum;
        }
    }

    @Test
    void a_foreign_class_cannot_end_the_process_and_works_otherwise(@TempDir Path storage) throws Exception {
        var framework = new IsolatedFramework(storage);
        try {
            Class<?> type = framework.install("vendor", Exiting.class).loadClass(Exiting.class.getName());
            var exiting = (IntUnaryOperator) type.getConstructor().newInstance();
            assertThat(type.getDeclaredMethods())
                    .anyMatch(method -> method.getName().equals("mycelium$exit"));
            for (int way : new int[] {1, 2, 3}) {
                assertThatThrownBy(() -> exiting.applyAsInt(way))
                        .isInstanceOf(SecurityException.class)
                        .hasMessageContaining("vendor called System.exit");
            }
            assertThat(exiting.applyAsInt(5)).isEqualTo(10);
        } finally {
            framework.stop();
        }
    }
}
