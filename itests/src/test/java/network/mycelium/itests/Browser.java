package network.mycelium.itests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.WebSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import network.mycelium.testkit.TestNetwork;
import org.json.JSONArray;
import org.json.JSONObject;

/// Chromium without a window, driven by its DevTools protocol. One thread at a time.
final class Browser implements AutoCloseable {
    private static final Duration PATIENCE = TestNetwork.SOON;

    private final HttpClient client = HttpClient.newHttpClient();
    private final Process process;
    private final WebSocket socket;
    private final AtomicInteger last = new AtomicInteger();
    private final Map<Integer, CompletableFuture<JSONObject>> waiting = new ConcurrentHashMap<>();

    /// Where Chromium is, if it is installed.
    static Optional<Path> program() {
        return Stream.of(System.getenv("PATH").split(":"))
                .flatMap(folder -> Stream.of("chromium", "chromium-browser", "google-chrome")
                        .map(name -> Path.of(folder, name)))
                .filter(Files::isExecutable)
                .findFirst();
    }

    /// @param profile a folder that is not there yet
    Browser(Path profile) throws Exception {
        Files.createDirectories(profile);
        process = new ProcessBuilder(
                        program().orElseThrow().toString(),
                        "--headless=new",
                        "--no-sandbox",
                        "--disable-gpu",
                        "--hide-scrollbars",
                        "--remote-debugging-port=0",
                        "--user-data-dir=" + profile,
                        "about:blank")
                .redirectErrorStream(true)
                .redirectOutput(profile.resolve("output.log").toFile())
                .start();
        Path port = profile.resolve("DevToolsActivePort");
        await().atMost(PATIENCE)
                .until(() -> Files.exists(port) && Files.readAllLines(port).size() == 2);
        var pages = URI.create("http://127.0.0.1:%s/json/list"
                .formatted(Files.readAllLines(port).getFirst()));
        // It listens before it has opened the first page.
        String page = await().atMost(PATIENCE).until(() -> page(client, pages), found -> !found.isEmpty());
        socket = client.newWebSocketBuilder()
                .buildAsync(URI.create(page), new Answers())
                .get();
        command("Page.enable", Map.of());
        // Time of its processor, which other programs do not lengthen.
        command("Performance.enable", Map.of("timeDomain", "threadTicks"));
    }

    /// Where the page is driven that Chromium began with; empty if it is not there yet.
    private static String page(HttpClient client, URI pages) throws IOException, InterruptedException {
        String list = client.send(HttpRequest.newBuilder(pages).build(), BodyHandlers.ofString())
                .body();
        for (Object one : new JSONArray(list)) {
            if (one instanceof JSONObject page && page.getString("type").equals("page")) {
                return page.getString("webSocketDebuggerUrl");
            }
        }
        return "";
    }

    private final class Answers implements WebSocket.Listener {
        private final StringBuilder text = new StringBuilder();

        @Override
        public CompletionStage<?> onText(WebSocket from, CharSequence part, boolean isLast) {
            text.append(part);
            if (isLast) {
                var message = new JSONObject(text.toString());
                text.setLength(0);
                CompletableFuture<JSONObject> asked = waiting.remove(message.optInt("id"));
                if (asked != null) {
                    asked.complete(message);
                }
            }
            from.request(1);
            return null;
        }
    }

    private JSONObject command(String method, Map<String, ?> parameters) throws Exception {
        int id = last.incrementAndGet();
        var answer = new CompletableFuture<JSONObject>();
        waiting.put(id, answer);
        var message = Map.of("id", id, "method", method, "params", parameters);
        socket.sendText(new JSONObject(message).toString(), true).get();
        JSONObject answered = answer.get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        if (!answered.has("result")) {
            throw new IOException(method + ": " + answered);
        }
        return answered.getJSONObject("result");
    }

    void open(String address) throws Exception {
        command("Page.navigate", Map.of("url", "about:blank"));
        command("Page.navigate", Map.of("url", address));
    }

    /// Has files that a page offers put into a folder.
    void saveTo(Path folder) throws Exception {
        command("Browser.setDownloadBehavior", Map.of("behavior", "allow", "downloadPath", folder.toString()));
    }

    /// How long the page has worked since it was opened.
    double workedSeconds() throws Exception {
        for (Object metric : command("Performance.getMetrics", Map.of()).getJSONArray("metrics")) {
            if (metric instanceof JSONObject one && one.getString("name").equals("TaskDuration")) {
                return one.getDouble("value");
            }
        }
        throw new IOException("Chromium does not measure how long the page works");
    }

    /// How the window looks, in pixels of the page.
    void window(int width, int height, boolean dark) throws Exception {
        command(
                "Emulation.setDeviceMetricsOverride",
                Map.of("width", width, "height", height, "deviceScaleFactor", 1, "mobile", width < 600));
        var scheme = Map.of("name", "prefers-color-scheme", "value", dark ? "dark" : "light");
        command("Emulation.setEmulatedMedia", Map.of("features", List.of(scheme)));
    }

    /// What an expression of JavaScript is on the page; null if it is nothing.
    Object value(String expression) throws Exception {
        var asked = Map.of("expression", expression, "returnByValue", true, "awaitPromise", true);
        JSONObject answer = command("Runtime.evaluate", asked);
        if (answer.has("exceptionDetails")) {
            throw new IOException(expression + ": " + answer.getJSONObject("exceptionDetails"));
        }
        return answer.getJSONObject("result").opt("value");
    }

    /// Presses keys one after the other, and lets them go.
    ///
    /// @param keys each a character, or a name such as `Escape`
    void press(String... keys) throws Exception {
        for (String key : keys) {
            String text = key.equals("Enter") ? "\r" : key.length() == 1 ? key : "";
            command("Input.dispatchKeyEvent", Map.of("type", "keyDown", "key", key, "text", text));
            command("Input.dispatchKeyEvent", Map.of("type", "keyUp", "key", key));
        }
    }

    void awaitValue(String expression, Object expected) {
        await().atMost(PATIENCE)
                .pollDelay(Duration.ZERO)
                .untilAsserted(
                        () -> assertThat(value(expression)).as(expression).isEqualTo(expected));
    }

    /// All text that a reader sees.
    String text() throws Exception {
        return String.valueOf(value("document.body ? document.body.innerText : ''"));
    }

    void awaitText(String... texts) {
        await().atMost(TestNetwork.SOON.multipliedBy(2))
                .until(() -> text(), seen -> Stream.of(texts).allMatch(seen::contains));
    }

    void picture(Path file) throws Exception {
        JSONObject shot = command("Page.captureScreenshot", Map.of("format", "webp", "quality", 82));
        Files.createDirectories(file.getParent());
        Files.write(file, Base64.getDecoder().decode(shot.getString("data")));
    }

    @Override
    public void close() throws Exception {
        socket.abort();
        client.close();
        // All of them write into the profile, which is to be deleted.
        List<ProcessHandle> all = process.descendants().toList();
        process.destroy();
        process.waitFor();
        for (ProcessHandle one : all) {
            one.destroyForcibly();
            one.onExit().get(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        }
    }
}
