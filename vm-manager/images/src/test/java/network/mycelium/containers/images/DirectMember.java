package network.mycelium.containers.images;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.List;
import network.mycelium.containers.images.members.ImageServer;
import network.mycelium.containers.images.members.Member;
import network.mycelium.containers.images.members.MemberImages;

/// A member that speaks the real protocol, without a network in between. Each stream carries one request.
record DirectMember(String name, Images images, boolean isOperator) implements Member {
    static MemberImages source(DirectMember... members) {
        return new MemberImages(() -> List.of(members));
    }

    @Override
    public Link open() {
        var request = new ByteArrayOutputStream();
        return new Link() {
            private InputStream answer;

            @Override
            public InputStream in() {
                if (answer == null) {
                    answer = answer(request.toByteArray());
                }
                return answer;
            }

            @Override
            public OutputStream out() {
                return request;
            }

            @Override
            public void close() {}
        };
    }

    private InputStream answer(byte[] request) {
        var answer = new ByteArrayOutputStream();
        try {
            new ImageServer(images.store()).serve(new ByteArrayInputStream(request), answer);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new ByteArrayInputStream(answer.toByteArray());
    }

    @Override
    public String toString() {
        return name;
    }
}
