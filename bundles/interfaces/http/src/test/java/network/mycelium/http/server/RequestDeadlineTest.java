package network.mycelium.http.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.lang.reflect.Proxy;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.ConnectionMetaData;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/// Who does not finish the head of his request is cut off.
class RequestDeadlineTest {
    private final AtomicLong now = new AtomicLong(Long.MAX_VALUE - 5);
    private final RequestDeadline deadline = new RequestDeadline(now::get);
    private boolean open = true;
    private Connection connection;

    @BeforeEach
    void connect() {
        EndPoint end = proxy(EndPoint.class, Map.of("isOpen", () -> open, "close", () -> open = false));
        connection = proxy(Connection.class, Map.of("getEndPoint", () -> end));
        deadline.onOpened(connection);
    }

    @AfterEach
    void end() {
        deadline.close();
    }

    private interface Answer {
        Object give();
    }

    private static <T> T proxy(Class<T> type, Map<String, Answer> answers) {
        return type.cast(Proxy.newProxyInstance(
                RequestDeadlineTest.class.getClassLoader(),
                new Class<?>[] {type, ConnectionMetaData.class},
                (self, method, arguments) -> switch (method.getName()) {
                    case "hashCode" -> System.identityHashCode(self);
                    case "equals" -> self == arguments[0];
                    case "close" -> {
                        answers.get("close").give();
                        yield null;
                    }
                    default ->
                        answers.containsKey(method.getName())
                                ? answers.get(method.getName()).give()
                                : null;
                }));
    }

    @Test
    void a_connection_without_a_request_is_closed_when_time_is_over() {
        now.addAndGet(RequestDeadline.LIMIT.toNanos());
        deadline.look();
        assertThat(open).isTrue();
        now.addAndGet(1);
        deadline.look();
        assertThat(open).isFalse();
        assertThat(deadline.waiting()).isZero();
    }

    @Test
    void a_connection_that_ends_is_forgotten() {
        deadline.onClosed(connection);
        assertThat(deadline.waiting()).isZero();
        deadline.onOpened(connection);
        open = false;
        deadline.look();
        assertThat(deadline.waiting()).isZero();
    }
}
