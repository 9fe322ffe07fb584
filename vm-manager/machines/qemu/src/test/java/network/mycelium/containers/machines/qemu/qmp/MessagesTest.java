package network.mycelium.containers.machines.qemu.qmp;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Random;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;

class MessagesTest {
    private static final int ROUNDS = Seeds.rounds("mutations", 20_000);
    private static final String TALK = """
            {"QMP": {"version": {"qemu": {"micro": 22, "minor": 2, "major": 7}}, "capabilities": ["oob"]}}
            {"return": {"status": "running", "singlestep": false, "running": true}, "id": 1}
            {"timestamp": {"seconds": 1, "microseconds": 2}, "event": "RESET", "data": {"guest": true}}
            {"id": 2, "error": {"class": "GenericError", "desc": "Device 'x' not found"}}
            """;

    private static Messages of(byte[] bytes) {
        return new Messages(new ByteArrayInputStream(bytes));
    }

    @Test
    void what_qemu_says_is_read() throws Exception {
        Messages messages = of(TALK.getBytes(StandardCharsets.UTF_8));
        assertEquals(new Message.Greeting(), messages.next());
        assertEquals(
                new Message.Answer(1, Map.of("status", "running", "singlestep", false, "running", true)),
                messages.next());
        assertEquals(new Message.Event("RESET", Map.of("guest", true)), messages.next());
        assertEquals(new Message.Refusal(2, "Device 'x' not found"), messages.next());
        assertNull(messages.next());
    }

    @Test
    void a_line_without_an_end_is_refused_before_it_fills_the_memory() {
        Messages endless = new Messages(new java.io.InputStream() {
            @Override
            public int read() {
                return '[';
            }
        });
        String why = assertThrows(IOException.class, endless::next).getMessage();
        assertEquals("QEMU sent a message of more than 1048576 bytes", why);
    }

    @Test
    void damaged_messages_are_refused_in_words() throws Exception {
        long seed = Seeds.first();
        var random = new Random(seed);
        byte[] whole = TALK.getBytes(StandardCharsets.UTF_8);
        int refused = 0;
        for (int i = 0; i < ROUNDS; i++) {
            byte[] damaged = whole.clone();
            for (int j = 0; j <= random.nextInt(3); j++) {
                damaged[random.nextInt(damaged.length)] = (byte) random.nextInt(256);
            }
            refused += readAll(damaged, seed) ? 0 : 1;
        }
        assertTrue(refused > ROUNDS / 4 && refused < ROUNDS, refused + " of " + ROUNDS + " refused; seed " + seed);
    }

    private static boolean readAll(byte[] bytes, long seed) {
        Messages messages = of(bytes);
        try {
            Message next = messages.next();
            while (next != null) {
                next = messages.next();
            }
            return true;
        } catch (IOException e) {
            return false;
        } catch (RuntimeException e) {
            throw new AssertionError("seed " + seed, e);
        }
    }
}
