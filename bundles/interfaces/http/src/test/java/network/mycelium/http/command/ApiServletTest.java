package network.mycelium.http.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicReference;
import network.mycelium.http.TestRunner;
import network.mycelium.http.TestWeb;
import network.mycelium.node.command.Access;
import network.mycelium.node.command.CommandRunner.Answer;
import network.mycelium.node.command.CommandRunner.End;
import network.mycelium.node.command.ServiceMissingException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Commands over HTTP: how they are called, and what their answers become.
class ApiServletTest {
    @TempDir
    Path home;

    private final AtomicReference<Answer> answer = new AtomicReference<>(TestRunner.answer(0, "{}"));
    private final AtomicReference<List<String>> given = new AtomicReference<>();
    private final TestRunner runner = new TestRunner(words -> {
        given.set(words);
        return answer.get();
    });
    private TestWeb web;
    private String reader;
    private String operator;

    @BeforeEach
    void serve() throws Exception {
        web = new TestWeb(home);
        web.serve("/api/v1/*", new ApiServlet(runner));
        reader = web.token("reader", Access.READ_ONLY);
        operator = web.token("operator", Access.FULL);
    }

    @AfterEach
    void end() throws Exception {
        web.close();
    }

    private HttpResponse<String> answering(Answer next) throws Exception {
        answer.set(next);
        return web.get("/api/v1/test/look", reader);
    }

    @Test
    void words_and_options_reach_the_command_in_the_name_of_the_token() throws Exception {
        assertThat(web.get("/api/v1/test/look?word=a%20b&word=c&lines=5", reader)
                        .statusCode())
                .isEqualTo(200);
        assertThat(given.get()).containsExactly("test", "look", "--lines", "5", "a b", "c");
        assertThat(runner.caller.name()).isEqualTo("reader");
        assertThat(runner.caller.access()).isEqualTo(Access.READ_ONLY);
        web.post("/api/v1/test/change", operator, "{\"words\":[\"é\"]}");
        assertThat(given.get()).containsExactly("test", "change", "é");
    }

    @Test
    void what_is_not_called_so_or_not_for_this_caller_never_reaches_the_command() throws Exception {
        assertThat(web.get("/api/v1/none/such", reader).statusCode()).isEqualTo(404);
        assertThat(web.get("/api/v1/test/change", operator).headers().firstValue("Allow"))
                .hasValue("POST");
        assertThat(web.post("/api/v1/test/look", operator, "{}").headers().firstValue("Allow"))
                .hasValue("GET, HEAD");
        assertThat(web.post("/api/v1/test/change", reader, "{}").statusCode()).isEqualTo(403);
        assertThat(web.post("/api/v1/test/sign", operator, "{}").statusCode()).isEqualTo(403);
        assertThat(web.get("/api/v1/test/look?none=1", reader).statusCode()).isEqualTo(400);
        assertThat(web.post("/api/v1/test/change", operator, "[").statusCode()).isEqualTo(400);
        assertThat(given.get()).isNull();
    }

    @Test
    void a_token_with_namespaces_reaches_only_commands_that_apply_them() throws Exception {
        String tenant = web.tokens
                .make("tenant", Access.FULL, true, Optional.empty(), List.of("shop", "blog"))
                .secret();
        assertThat(web.get("/api/v1/test/look", tenant).statusCode()).isEqualTo(403);
        assertThat(web.get("/metrics", tenant).statusCode()).isEqualTo(403);
        assertThat(web.post("/api/v1/test/sign", tenant, "{\"options\":{\"within\":\"bank\"}}")
                        .statusCode())
                .isEqualTo(400);
        assertThat(given.get()).isNull();
        assertThat(web.post("/api/v1/test/sign", tenant, "{}").statusCode()).isEqualTo(200);
        assertThat(given.get()).containsExactly("test", "sign", "--within", "shop,blog");
    }

    @Test
    void the_nodes_key_is_used_for_tokens_made_for_operators_alone() throws Exception {
        HttpResponse<String> refused = web.post("/api/v1/test/sign", operator, "{}");
        assertThat(refused.statusCode()).isEqualTo(403);
        assertThat(refused.body()).contains("--operator");
        assertThat(given.get()).isNull();
        assertThat(web.post("/api/v1/test/sign", web.operatorToken("desk"), "{}")
                        .statusCode())
                .isEqualTo(200);
        assertThat(runner.caller.signs()).isTrue();
    }

    @Test
    void how_a_command_ended_is_the_status() throws Exception {
        assertThat(answering(TestRunner.answer(0, "[1]")).body()).isEqualTo("[1]");
        HttpResponse<String> failed = answering(new Answer(End.BY_ITSELF, 1, "", "{\"error\":\"no\"}"));
        assertThat(failed.statusCode()).isEqualTo(422);
        assertThat(failed.body()).isEqualTo("{\"error\":\"no\"}");
        assertThat(answering(new Answer(End.BY_ITSELF, 64, "", "{}")).statusCode())
                .isEqualTo(400);
        assertThat(answering(new Answer(End.TOO_LARGE, 1, "", "{}")).statusCode())
                .isEqualTo(500);
        assertThat(answering(new Answer(End.OUT_OF_TIME, 130, "", "{}")).statusCode())
                .isEqualTo(504);
    }

    @Test
    void what_is_printed_bit_by_bit_is_a_list_or_a_text() throws Exception {
        assertThat(answering(TestRunner.answer(0, "{\"a\":1}\n{\"a\":2}")).body())
                .isEqualTo("[{\"a\":1},{\"a\":2}]");
        assertThat(answering(TestRunner.answer(0, "one\n{\"a\":2}")).body())
                .isEqualTo("{\"text\":\"one\\n{\\\"a\\\":2}\"}");
    }

    @Test
    void one_token_does_not_take_all_places() throws Exception {
        var running = new CountDownLatch(4);
        var go = new CountDownLatch(1);
        try (var busy = new TestWeb(home.resolve("busy"))) {
            busy.serve("/api/v1/*", new ApiServlet(new TestRunner(words -> {
                running.countDown();
                await(go);
                return TestRunner.answer(0, "{}");
            })));
            String one = busy.token("one", Access.READ_ONLY);
            String other = busy.token("other", Access.READ_ONLY);
            for (int i = 0; i < 4; i++) {
                Thread.ofVirtual().start(() -> {
                    try {
                        busy.get("/api/v1/test/look", one);
                    } catch (Exception e) {
                        throw new AssertionError(e);
                    }
                });
            }
            running.await();
            HttpResponse<String> refused = busy.get("/api/v1/test/look", one);
            assertThat(refused.statusCode()).isEqualTo(429);
            assertThat(refused.headers().firstValue("Retry-After")).hasValue("1");
            go.countDown();
            assertThat(busy.get("/api/v1/test/look", other).statusCode()).isEqualTo(200);
        }
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Test
    void a_limited_token_runs_the_commands_for_limited_access_and_changes_nothing_else() throws Exception {
        String limited = web.token("limited", Access.LIMITED);
        web.serve("/api/v1/other/*", new ApiServlet(runner));

        assertThat(web.post("/api/v1/test/ping", limited, "{}").statusCode()).isEqualTo(200);
        assertThat(web.post("/api/v1/test/ping", reader, "{}").statusCode()).isEqualTo(403);
        assertThat(web.post("/api/v1/test/change", limited, "{}").statusCode()).isEqualTo(403);
        assertThat(web.post("/api/v1/other/test/ping", limited, "{}").statusCode())
                .isEqualTo(403);
    }

    @Test
    void a_service_that_is_still_starting_gives_503() throws Exception {
        HttpResponse<String> response = answering(TestRunner.answer(ServiceMissingException.EXIT, "{}"));

        assertThat(response.statusCode()).isEqualTo(503);
        assertThat(response.headers().firstValue("Retry-After")).hasValue("1");
    }
}
