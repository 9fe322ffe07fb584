package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.SOON;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestBundle;
import network.mycelium.testkit.TestNetwork;
import network.mycelium.testkit.hosts.ContainerNetwork;
import network.mycelium.testkit.hosts.Door;
import network.mycelium.testkit.hosts.Laboratory;
import org.json.JSONObject;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// The dashboard of a node of the distribution, as a browser shows it. `-Dpictures.record=true` puts its pictures under
/// `docs/`.
@Tag("web")
class DashboardIT {
    private static final String HOSTILE = "<img src=%s onerror=document.title='owned'>";
    static final Path PICTURES = Boolean.getBoolean("pictures.record")
            ? ForeignPeers.checkout().resolve("docs/pictures")
            : Path.of("target/pictures");

    @TempDir
    static Path temp;

    private static TestNetwork network;
    private static NodeProcess founder;
    private static HttpClient client;
    private static String root;

    /// Null where containers cannot be had: then nothing is deployed, and the nodes are on the machine itself.
    private static Laboratory laboratory;

    private static Door door;

    @BeforeAll
    static void load() throws Exception {
        client = HttpClient.newHttpClient();
        network = new TestNetwork(temp);
        laboratory = ContainerNetwork.missing().isEmpty() ? new Laboratory(temp, 0) : null;
        founder = node("founder");
        founder.send("network", "init", "meadow", "--no-recovery").ok();
        founder.send("node", "config", "network.mycelium.http", "port=0").ok();
        founder.send("component", "load", "dashboard").ok();
        Path port = founder.home.resolve("run/http-port");
        await().atMost(SOON).until(() -> Files.exists(port));
        root = "http://127.0.0.1:" + reached(Integer.parseInt(Files.readString(port)));
        await().atMost(SOON).until(() -> get("/dashboard/").statusCode() != 404 || !isBuilt());
        assumeTrue(isBuilt(), "the page was not built, for Node.js 20 is missing");
    }

    private static NodeProcess node(String name) throws Exception {
        return laboratory == null
                ? network.node(name)
                : network.node(name, laboratory.add().prefix());
    }

    /// @return the port of this machine by which one of the founder is reached
    private static int reached(int port) throws Exception {
        if (laboratory == null) {
            return port;
        }
        door = new Door(laboratory.host(0), port);
        return door.port();
    }

    @AfterAll
    static void end() throws Exception {
        network.close();
        client.close();
        if (laboratory != null) {
            door.close();
            laboratory.close();
        }
    }

    private static boolean isBuilt() throws Exception {
        return !get("/dashboard/").body().contains("built without Node.js");
    }

    private static HttpResponse<String> get(String path) throws Exception {
        return client.send(HttpRequest.newBuilder(URI.create(root + path)).build(), BodyHandlers.ofString());
    }

    private static String token(String name, String... more) throws Exception {
        String[] words = {"http", "token", "new", name, "--json"};
        String[] all = Stream.of(words, more).flatMap(Stream::of).toArray(String[]::new);
        return new JSONObject(founder.send(all).ok().out()).getString("token");
    }

    private static Browser browser(String name) throws Exception {
        assumeTrue(Browser.program().isPresent(), "Chromium is missing");
        return new Browser(temp.resolve(name));
    }

    @Test
    void the_page_and_its_parts_are_served_and_nothing_else() throws Exception {
        HttpResponse<String> page = get("/dashboard/");
        assertThat(page.statusCode()).isEqualTo(200);
        assertThat(page.headers().firstValue("Content-Type").orElseThrow()).startsWith("text/html");
        assertThat(page.headers().firstValue("Content-Security-Policy").orElseThrow())
                .contains("default-src 'none'", "script-src 'self'", "require-trusted-types-for 'script'")
                .doesNotContain("unsafe", "http");
        assertThat(page.headers().firstValue("X-Content-Type-Options")).hasValue("nosniff");

        Matcher part = Pattern.compile("(?:src|href)=\"\\./(assets/[^\"]+)\"").matcher(page.body());
        int parts = 0;
        for (; part.find(); parts++) {
            HttpResponse<String> served = get("/dashboard/" + part.group(1));
            assertThat(served.statusCode()).as(part.group(1)).isEqualTo(200);
            assertThat(served.headers().firstValue("Cache-Control").orElseThrow())
                    .contains("immutable");
        }
        assertThat(parts).isEqualTo(3);
        assertThat(page.body()).doesNotContain("http:", "https:");

        assertThat(get("/dashboard").headers().firstValue("Location")).hasValue("/dashboard/");
        assertThat(get("/dashboard/PageServlet.class").statusCode()).isEqualTo(404);
        assertThat(get("/dashboard/assets/none.js").statusCode()).isEqualTo(404);
        HttpRequest post = HttpRequest.newBuilder(URI.create(root + "/dashboard/"))
                .POST(BodyPublishers.ofString("x"))
                .build();
        assertThat(client.send(post, BodyHandlers.ofString()).statusCode()).isEqualTo(401);
    }

    @Test
    @Tag("smoke")
    void a_wrong_token_is_refused_and_a_right_one_opens_the_page() throws Exception {
        String right = token("desk");
        try (Browser browser = browser("tokens")) {
            browser.open(root + "/dashboard/");
            browser.awaitText("Token");
            enter(browser, "mycelium-http-wrong");
            browser.awaitText("This token is wrong, revoked or expired");
            enter(browser, right);
            browser.awaitText("meadow", "founder", "live");
        }
    }

    private static void enter(Browser browser, String token) throws Exception {
        browser.value("document.querySelector('#token').value = '%s'; document.querySelector('form').requestSubmit()"
                .formatted(token));
    }

    @Test
    void an_operator_steers_by_the_page_and_sees_who_died() throws Exception {
        List<NodeProcess> all = new ArrayList<>(List.of(founder));
        Map<String, String> sites = Map.of("cellar", "south", "attic", "north", "garden", "north", "gate", "south");
        for (String name : List.of("cellar", "attic", "garden", "gate")) {
            all.add(network.join(founder, node(name), name, "--labels", "site=" + sites.get(name)));
        }
        String token = token("operator", "--operator");
        try (Browser browser = browser("five")) {
            var page = new DashboardPage(browser);
            browser.window(1360, 900, false);
            browser.open(root + "/dashboard/#token=" + token);
            browser.awaitText("5/5 members reachable", "No directives yet");
            directs(page, all);
            rollsOutAndBack(page, all);
            promotes(page);
            showsNodes(page);
            if (laboratory != null) {
                deploys(page);
            }
            browser.awaitText("5/5 members reachable", "No problems");
            long at = System.nanoTime();
            all.get(1).kill();
            browser.awaitText("4/5 members reachable", "cellar is unreachable");
            if (Boolean.getBoolean("pictures.record")) {
                // The README's picture shows a member that has been unreachable for ten seconds.
                await().atMost(SOON).until(() -> System.nanoTime() - at > 10_000_000_000L);
            }
            browser.picture(PICTURES.resolve("dashboard.webp"));
            browser.window(1360, 900, true);
            browser.picture(PICTURES.resolve("dashboard-dark.webp"));
            browser.window(390, 844, false);
            browser.picture(PICTURES.resolve("dashboard-phone.webp"));
            browser.window(1360, 900, false);

            saves(page);
            withdraws(page);
            usesKeys(browser);
            showsHostileText(page);
        }
    }

    /// The serving node, and one that it reaches over the network.
    private static void showsNodes(DashboardPage page) throws Exception {
        for (String name : List.of("founder", "attic")) {
            page.follow("members", name);
            page.browser().awaitText("Node " + name, "Uptime");
            page.awaitUsage("member-usage", 1);
            page.browser().awaitValue("/Z INFO /.test(document.querySelector('#member-log pre').textContent)", true);
            page.back();
        }
    }

    @Test
    void a_view_comes_and_goes_with_its_component() throws Exception {
        String token = token("views");
        String hasTrust = "document.querySelector('#trust') !== null";
        try (Browser browser = browser("views")) {
            browser.open(root + "/dashboard/#token=" + token);
            browser.awaitValue("'ready' in document.documentElement.dataset", true);
            assertThat(browser.value(hasTrust)).isEqualTo(false);
            founder.send("component", "load", "trust").ok();
            browser.awaitValue(hasTrust, true);
            founder.send("component", "unload", "trust").ok();
            browser.awaitValue(hasTrust, false);

            // A read-only token sees CPU and memory, but no log.
            var page = new DashboardPage(browser);
            page.follow("members", "founder");
            page.awaitUsage("member-usage", 1);
            browser.awaitText("This log requires a token created with --operator");
        }
    }

    /// Without a mouse: sections, the graph, the filter, dark and light.
    private static void usesKeys(Browser browser) throws Exception {
        String section = "document.activeElement.closest('section')?.id";
        String shown = "document.querySelectorAll('#members tbody tr').length";
        browser.awaitValue("document.querySelectorAll('dialog').length", 0);
        browser.press("2");
        browser.awaitValue(section, "components");
        browser.press("p");
        browser.awaitValue(section, "network");
        browser.press("n");
        browser.awaitValue(section, "components");

        // Before the graph stand how members are grouped, and the button that saves it.
        browser.press("1", "Tab", "Tab", "Tab", "ArrowRight");
        browser.awaitValue("document.querySelectorAll('.node.chosen').length", 1);
        browser.awaitText("Promote…");

        // Within the filter `t` is a letter like any other.
        browser.press("/", "a", "t", "t", "i", "c");
        browser.awaitValue(shown, 1);
        browser.press("Escape", "t");
        browser.awaitValue(shown, 5);
        browser.awaitValue("document.documentElement.dataset.theme", "dark");
    }

    /// A member's name, its label, and the problem that it reports of a component.
    private static void showsHostileText(DashboardPage page) throws Exception {
        String name = HOSTILE.formatted("name");
        String label = "note=" + HOSTILE.formatted("label");
        String problem = HOSTILE.formatted("problem");
        network.join(founder, node("hostile"), name, "--labels", label);
        network.publish(
                founder,
                TestBundle.named("test.rude", "1.0.0")
                        .component("rude")
                        .activator("throw new IllegalStateException(\"%s\");".formatted(problem), ""));
        TestNetwork.direct(founder, "rude", "--labels", label);
        page.browser().awaitText(name, label, problem);
        page.choose(name);
        page.browser().awaitValue("document.querySelector('#network .side h3').textContent", name);
        page.follow("members", name);
        page.browser().awaitText("Node " + name, label);
        assertThat(page.browser().value("document.querySelectorAll('img').length"))
                .isEqualTo(0);
        assertThat(page.browser().value("document.title").toString()).contains("meadow");
    }

    /// What should run is said by the page: first its plan, then the deed.
    private static void directs(DashboardPage page, List<NodeProcess> all) throws Exception {
        network.publish(founder, "1.0.0");
        page.click("#components", "Direct…");
        page.confirm(Map.of("component", "weather", "versions", "1.0.0"), "Direct", "It would run on 5 of 5 members");
        TestNetwork.awaitVersion(all, "1.0.0");
    }

    private static void rollsOutAndBack(DashboardPage page, List<NodeProcess> all) throws Exception {
        network.publish(founder, "2.0.0");
        page.clickRow("components", "weather", "Change…");
        page.confirm(
                Map.of("versions", "2.0.0", "from", "1.0.0", "canaries", "1", "window", "300"),
                "Direct",
                "It would run on 5 of 5 members");
        page.browser().awaitText("1.0.0 → 2.0.0", "Wave 2");
        page.clickRow("components", "weather", "Pause");
        page.confirm(Map.of(), "Pause", "No further member is updated");
        page.browser().awaitText("paused");
        page.clickRow("components", "weather", "Resume");
        page.confirm(Map.of(), "Resume", "The next wave starts");
        await().atMost(SOON).until(() -> all.stream().anyMatch(node -> runs(node, "2.0.0")));
        page.clickRow("components", "weather", "Roll back");
        page.confirm(Map.of(), "Roll back", "will return to 1.0.0");
        TestNetwork.awaitVersion(all, "1.0.0");
    }

    private static boolean runs(NodeProcess node, String version) {
        try {
            return TestNetwork.versions(node).contains(version);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void promotes(DashboardPage page) throws Exception {
        founder.send("network", "role", "watcher", "greeter").ok();
        page.choose("garden");
        page.click("#network .side", "Promote…");
        page.confirm(Map.of("role", "watcher"), "Promote", "garden gets the role watcher");
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(TestNetwork.rows(founder, "network", "roles"))
                        .filteredOn(row -> row.getString("role").equals("watcher"))
                        .singleElement()
                        .extracting(row -> row.getJSONArray("members").toList())
                        .isEqualTo(List.of("garden")));
        page.click("#network .side", "Close");
    }

    /// The component comes by the page, too; its image does not.
    private static void deploys(DashboardPage page) throws Exception {
        page.click("#views", "Load component…");
        page.confirm(Map.of("component", "containers"), "Load", "Restarts");
        founder.send("container", "import", ContainerNetwork.image("nginx"), "nginx")
                .ok();
        page.click("#services", "Deploy…");
        page.confirm(Map.of("image", "nginx", "name", "web", "replicas", "2"), "Deploy", "It would run on 2 of 5");
        page.browser().awaitValue("document.querySelector('#services').innerText.includes('2 of 2')", true);

        page.follow("services", "web");
        page.browser().awaitText("Service web");
        page.awaitUsage("service-usage", 2);
        page.browser().awaitValue("document.querySelector('#service-log').innerText.includes('Loading')", false);
        assertThat(page.browser()
                        .value("document.querySelector('#service-log').innerText")
                        .toString())
                .matches("(?s).*(nginx|The log is empty).*");
        page.browser().picture(Path.of("target/pictures/service.webp"));
        page.back();
    }

    /// What others wrote is in files as it is on the page.
    private static void saves(DashboardPage page) throws Exception {
        Path folder = Files.createDirectories(temp.resolve("saved"));
        page.browser().saveTo(folder);
        assertThat(page.save("network", "SVG", folder, "network.svg"))
                .startsWith("<svg")
                .contains("garden", "cellar");
        assertThat(page.save("members", "CSV", folder, "members.csv").lines())
                .hasSize(6)
                .first()
                .asString()
                .isEqualTo("name,peer,reachable,status,roles,labels,components,access,joined");
        assertThat(Files.readString(folder.resolve("members.csv")))
                .contains(TestNetwork.peer(founder))
                .containsPattern("\\d{4}-\\d\\d-\\d\\dT");
    }

    private static void withdraws(DashboardPage page) throws Exception {
        if (laboratory != null) {
            page.clickRow("services", "web", "Remove");
            page.confirm(Map.of(), "Remove", "web stops on all nodes");
        }
        page.clickRow("components", "weather", "Remove");
        page.confirm(Map.of(), "Remove", "The directive for weather is removed");
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(TestNetwork.rows(founder, "network", "directives"))
                        .isEmpty());
    }
}
