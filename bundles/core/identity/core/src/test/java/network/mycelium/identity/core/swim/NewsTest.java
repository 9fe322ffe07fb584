package network.mycelium.identity.core.swim;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.mycelium.identity.core.swim.message.Alive;
import network.mycelium.identity.core.swim.message.Message;
import network.mycelium.identity.core.swim.message.Version;
import org.junit.jupiter.api.Test;

class NewsTest {
    private final List<Integer> wanted = new ArrayList<>();
    private final Output output = new Output() {
        @Override
        public void send(long to, Message message) {
            if (message instanceof Message.Want(List<Long> words, List<Long> doubts)) {
                wanted.add(words.size() + doubts.size());
            }
        }

        @Override
        public void changed(long member) {}
    };

    @Test
    void many_late_reports_are_asked_for_in_several_messages() {
        var members = new Members();
        Suspicions suspicions = SuspicionsTest.suspicions();
        var neighbours = new Neighbours(1, Timing.DEFAULT, members, suspicions, output);
        var news = new News(1, members, suspicions, neighbours, output);
        for (long source = 2; source <= 3; source++) {
            Neighbour from = neighbours.link(source, 0);
            for (int i = 0; i < Message.MAX_NEWS + 5; i++) {
                var word = new Alive(100 + i, new Version(1, 1), new byte[1], Optional.empty(), new byte[1]);
                assertThat(news.complete(word, from, 0)).isEmpty();
            }
        }
        news.flush(2000);
        assertThat(wanted).containsExactly(Message.MAX_NEWS, 5);
    }
}
