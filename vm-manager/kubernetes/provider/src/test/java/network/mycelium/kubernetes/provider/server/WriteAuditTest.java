package network.mycelium.kubernetes.provider.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import network.mycelium.identity.IdentityException;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.ObjectKey;
import network.mycelium.kubernetes.core.object.StatusException;
import org.junit.jupiter.api.Test;

class WriteAuditTest {
    private final List<String> entries = new ArrayList<>();
    private boolean full;
    private final WriteAudit audit = new WriteAudit(deed -> {
        if (full) {
            throw new IdentityException(IdentityException.Kind.STORAGE, "no space left");
        }
        entries.add(deed.details());
    });

    private void create(int number) {
        audit.record("admin", "create", new ObjectKey(Kind.SECRET, "shop", "s" + number), "", "done");
    }

    @Test
    void a_burst_shares_entries_that_the_log_does_not_cut_and_closing_writes_them() throws Exception {
        IntStream.range(0, 1000).forEach(this::create);

        audit.close();

        assertThat(entries).hasSizeLessThan(20).allMatch(details -> details.length() <= 2000);
        assertThat(String.join(", ", entries).split(", "))
                .containsExactly(IntStream.range(0, 1000)
                        .mapToObj(number -> "create secrets/shop/s" + number)
                        .toArray(String[]::new));
    }

    @Test
    void writes_are_refused_while_the_log_fails_and_no_entry_is_lost() throws Exception {
        full = true;
        create(1);
        assertThatThrownBy(audit::flush).isInstanceOf(IdentityException.class);
        assertThatThrownBy(audit::requireWritable)
                .isInstanceOf(StatusException.class)
                .hasMessageContaining("no space left");

        full = false;
        audit.flush();

        audit.requireWritable();
        assertThat(entries).containsExactly("create secrets/shop/s1");
    }
}
