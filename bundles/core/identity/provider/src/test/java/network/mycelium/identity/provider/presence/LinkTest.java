package network.mycelium.identity.provider.presence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.Duration;
import network.mycelium.libp2p.Connection;
import network.mycelium.libp2p.Stream;
import network.mycelium.wire.Delimited;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(300)
class LinkTest {
    private final Written stream = new Written();
    private final Link link = new Link(stream);

    private Thread writer() {
        return Thread.ofVirtual().start(() -> {
            try {
                link.write();
            } catch (IOException | InterruptedException e) {
                throw new AssertionError(e);
            }
        });
    }

    @Test
    void messages_are_written_in_order_and_the_writer_ends_with_the_link() throws Exception {
        link.send(new byte[] {1});
        Thread writer = writer();
        link.send(new byte[] {2, 3});
        await().until(() -> stream.size() == 5);
        var in = new ByteArrayInputStream(stream.all());
        assertThat(Delimited.read(in, 9)).containsExactly(1);
        assertThat(Delimited.read(in, 9)).containsExactly(2, 3);
        link.close();
        writer.join();
        await().until(() -> stream.reset);
    }

    @Test
    void a_peer_that_takes_nothing_loses_its_link_and_costs_no_more_memory() throws Exception {
        byte[] large = new byte[Link.MAX_WAITING / 4];
        for (int i = 0; i < 5; i++) {
            assertThat(stream.reset).isFalse();
            link.send(large);
        }
        await().until(() -> stream.reset);
        writer().join();
        assertThat(stream.size()).isZero();
    }

    @Test
    void a_head_is_news_once() {
        assertThat(link.isNews(new byte[] {1})).isTrue();
        assertThat(link.isNews(new byte[] {1})).isFalse();
        assertThat(link.isNews(new byte[] {2})).isTrue();
    }

    /// A stream that keeps what is written.
    private static final class Written implements Stream {
        private final ByteArrayOutputStream out = new ByteArrayOutputStream();
        private volatile boolean reset;

        synchronized int size() {
            return out.size();
        }

        synchronized byte[] all() {
            return out.toByteArray();
        }

        @Override
        public synchronized void write(byte[] buffer, int offset, int length) {
            out.write(buffer, offset, length);
        }

        @Override
        public void reset() {
            reset = true;
        }

        @Override
        public String protocol() {
            return SwimStreams.PROTOCOL;
        }

        @Override
        public Connection connection() {
            throw new UnsupportedOperationException("This stream has no connection");
        }

        @Override
        public int read(byte[] buffer, int offset, int length) {
            return -1;
        }

        @Override
        public void closeWrite() {}

        @Override
        public void close() {}

        @Override
        public void timeout(Duration limit) {}

        @Override
        public void idle(boolean now) {}
    }
}
