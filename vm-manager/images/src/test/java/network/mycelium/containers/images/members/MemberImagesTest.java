package network.mycelium.containers.images.members;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import network.mycelium.containers.images.document.MediaTypes;
import network.mycelium.containers.images.model.Descriptor;
import network.mycelium.containers.images.model.Digest;
import network.mycelium.containers.images.model.Reference;
import network.mycelium.containers.images.store.ImageStore;
import network.mycelium.containers.images.unpack.UnpackRules;
import network.mycelium.wire.Delimited;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Members give each other names and blobs over streams; here these are sockets.
class MemberImagesTest {
    private static final Reference WEB = Reference.parse("web:1");

    @TempDir
    Path home;

    private ServerSocket server;
    private ImageStore store;

    /// What the other side does with a stream.
    private interface Side {
        void serve(InputStream in, OutputStream out) throws IOException;
    }

    @BeforeEach
    void a_member_with_a_store() throws IOException {
        store = new ImageStore(home, 1 << 30, UnpackRules.USUAL);
        server = new ServerSocket(0, 10, InetAddress.getLoopbackAddress());
    }

    @AfterEach
    void nobody_listens() throws IOException {
        server.close();
    }

    private MemberImages asking(Side side) {
        Thread.ofVirtual().start(() -> {
            while (!server.isClosed()) {
                try (Socket socket = server.accept()) {
                    side.serve(socket.getInputStream(), socket.getOutputStream());
                } catch (IOException e) {
                    // The test has what it wants, or is over.
                }
            }
        });
        return new MemberImages(() -> List.of(this::open));
    }

    private Member.Link open() throws IOException {
        var socket = new Socket(InetAddress.getLoopbackAddress(), server.getLocalPort());
        socket.setSoTimeout(20_000);
        InputStream in = socket.getInputStream();
        OutputStream out = socket.getOutputStream();
        return new Member.Link() {
            @Override
            public InputStream in() {
                return in;
            }

            @Override
            public OutputStream out() {
                return out;
            }

            @Override
            public void close() throws IOException {
                socket.close();
            }
        };
    }

    @Test
    void names_and_blobs_come_from_a_member() throws IOException {
        byte[] content = new byte[100_000];
        content[99_999] = 7;
        Digest digest = store.put(content);
        var image = new Descriptor(MediaTypes.MANIFEST, digest, content.length);
        store.name(WEB, image, true);
        MemberImages members = asking(new ImageServer(store)::serve);

        assertThat(members.find(WEB)).contains(image);
        assertThat(members.find(Reference.parse("other"))).isEmpty();
        assertThat(members.open(Digest.of(new byte[1]), 0)).isEmpty();
        try (InputStream in = members.open(digest, 0).orElseThrow()) {
            assertThat(in.readAllBytes()).isEqualTo(content);
        }
        try (InputStream in = members.open(digest, 99_999).orElseThrow()) {
            assertThat(in.readAllBytes()).containsExactly(7);
        }
        assertThat(members.open(digest, 100_001)).isEmpty();
    }

    @Test
    void what_is_no_answer_is_told() {
        assertThatThrownBy(() -> asking((in, out) -> out.write(new byte[] {5, 1, 2, 3, 4, 5}))
                        .find(WEB))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("does not answer");
    }

    @Test
    void a_busy_member_is_told_apart_from_one_without() {
        MemberImages members = asking((in, out) -> {
            Delimited.read(in, ImageRequest.MAX_SIZE);
            out.write(Delimited.frame(ImageAnswer.BUSY.write()));
        });
        assertThatThrownBy(() -> members.find(WEB)).hasMessageContaining("is busy");
    }

    @Test
    void hostile_requests_end_the_stream() {
        var server = new ImageServer(store);
        for (byte[] message : List.of(
                new byte[] {1, 2, 3},
                new ImageRequest("../etc", Optional.empty(), 0).write(),
                new ImageRequest("", Optional.empty(), -5).write())) {
            InputStream in = new java.io.ByteArrayInputStream(Delimited.frame(message));
            assertThatThrownBy(() -> server.serve(in, OutputStream.nullOutputStream()))
                    .isInstanceOf(IOException.class);
        }
    }
}
