package network.mycelium.itests;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.NodeProcess.Answer;
import network.mycelium.testkit.TestNetwork;
import org.json.JSONArray;
import org.json.JSONException;
import org.json.JSONObject;
import org.json.JSONTokener;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.TempDir;

/// What every command answers with `--json`, on a node of a network of two: JSON, in which a time is as in ISO 8601 and
/// a duration a number with its unit in the name; and an error is JSON too.
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("core")
class JsonOutputIT {
    /// What they take, where they do something with it; all others are called without a word.
    private static final Map<String, List<String>> WORDS = new TreeMap<>();

    /// They end the node, or take it out of the network; each says no more than a sentence.
    private static final Set<String> LAST = Set.of("node:restart", "node:stop", "network:leave", "network:rotate-key");

    /// With its unit at it of six digits at most, for a hash may be of digits and end in a `d`.
    private static final Pattern DURATION = Pattern.compile("(?i)(\\d+(\\.\\d+)? |\\d{1,6}(\\.\\d+)?)"
            + "(ns|µs|us|ms|s|sec|seconds?|m|min|minutes?|h|hours?|d|days?)|PT\\d.*");
    private static final Pattern DATE = Pattern.compile("\\d{4}-\\d\\d-\\d\\d[T ].*");
    private static final Pattern TIMES =
            Pattern.compile("time|since|signed|issued|expires|given|deadline|done|created|made|last seen|maintenance");
    private static final Pattern DURATIONS =
            Pattern.compile("(.* )?(seconds|milliseconds|millis|minutes|uptime)( .*)?");

    @TempDir
    static Path temp;

    private static TestNetwork network;
    private static NodeProcess node;

    @BeforeAll
    static void live() throws Exception {
        network = new TestNetwork(temp);
        List<NodeProcess> both = network.network(2);
        node = both.getFirst();
        NodeProcess other = both.getLast();
        network.publish(node, "1.0.0");
        TestNetwork.direct(node, "weather", "--on", "1", "--memory", "1");
        node.send("network", "role", "keeper", "weather", "--auto", "--uptime", "5", "--access", "full")
                .ok();
        node.send("network", "task", "watch", "weather").ok();
        node.send("node", "config", "network.mycelium.component", "linger.millis=50000")
                .ok();
        String order = new JSONObject(node.send("network", "order", "node health", "--json")
                        .ok()
                        .out())
                .getString("number");
        String peer = TestNetwork.peer(other);
        String repository = temp.resolve("repository").toString();
        String key = temp.resolve("json.pem").toString();
        put("component:history", "--limit", "50");
        for (String name : List.of("info", "load", "update", "why", "pin", "unpin", "unload", "rollback")) {
            put("component:" + name, "greeter");
        }
        put("component:plan", "load", "greeter");
        put("network:on", "node1", "node", "status");
        put("network:stats", "node1");
        put("network:logs", "node1");
        put("network:order", "node status");
        put("network:outcome", order);
        put("network:outcomes", order);
        put("network:begin", "watch");
        put("network:end", "watch");
        put("network:direct", "greeter");
        put("network:promote", "node1", "keeper");
        put("network:demote", "node1", "keeper");
        put("network:role", "keeper", "weather");
        put("network:task", "watch", "weather");
        put("network:undirect", "greeter");
        put("network:init", "again");
        put("node:config", "network.mycelium.libp2p");
        put("node:maintenance", "5");
        put("p2p:peer", peer);
        put("p2p:ping", peer, "--count", "1");
        put("p2p:connect", peer);
        put("p2p:publish", "news", "hello");
        put("p2p:follow", "news", "--seconds", "1");
        put("p2p:peers", "--all");
        put("repo:keygen", key);
        put("repo:verify", repository, "--key", "ed25519:AAAA");
        put("repo:remove", repository);
    }

    private static void put(String command, String... words) {
        WORDS.put(command, List.of(words));
    }

    @AfterAll
    static void end() throws Exception {
        network.close();
    }

    /// In the order of their names, those that end something last.
    private static List<String> commands() throws Exception {
        List<String> first = new ArrayList<>();
        List<String> last = new ArrayList<>();
        for (JSONObject row : TestNetwork.rows(node, "help")) {
            String name = row.getString("command");
            if (name.matches("(component|network|node|p2p|repo|shell):.*") && !LAST.contains(name)) {
                (name.startsWith("network:un") ? last : first).add(name);
            }
        }
        first.addAll(last);
        return first;
    }

    @Test
    void every_command_answers_with_times_in_iso_8601_and_durations_as_numbers() throws Exception {
        List<String> commands = commands();
        assertThat(commands).hasSizeGreaterThan(50).containsAll(WORDS.keySet());
        List<String> problems = new ArrayList<>();
        int answers = 0;
        for (String command : commands) {
            String[] words = words(command, WORDS);
            Answer answer = node.send(words);
            List<String> wrong = new ArrayList<>();
            if (answer.exit() == 0 || !answer.out().isEmpty()) {
                answers++;
                for (String text : answer.out().lines().toList()) {
                    check(command, parse(text, wrong), wrong);
                }
            }
            if (answer.exit() != 0) {
                Object error = parse(answer.err(), wrong);
                if (!(error instanceof JSONObject told) || !told.has("error")) {
                    wrong.add("an error that is none: " + answer.err());
                }
            } else if (!answer.err().isEmpty()) {
                wrong.add("an error without a failure: " + answer.err());
            }
            wrong.forEach(text -> problems.add(String.join(" ", words) + ": " + text));
        }
        assertThat(problems).isEmpty();
        assertThat(answers).as("commands that did something").isGreaterThan(40);
    }

    /// First, for all commands together leave no network behind.
    @Test
    @Order(1)
    void each_command_that_looks_answers_what_it_says_that_it_does() throws Exception {
        // What is directed may run on the other node alone.
        node.send("component", "load", "greeter").ok();
        // It adds commands to the scope p2p.
        node.send("component", "load", "nat").ok();
        JSONObject document = described(node);
        node.send("component", "unload", "http").ok();
        var api = ClientApi.of(document);
        assertThat(api.lacks(ClientBaselineIT.recorded().within(api)))
                .as("what is recorded is what a node that runs describes")
                .isEmpty();
        JSONObject paths = document.getJSONObject("paths");
        List<String> problems = new ArrayList<>();
        int answers = 0;
        for (String command : commands()) {
            JSONObject path = paths.optJSONObject("/" + command.replace(':', '/'), new JSONObject());
            if (!path.has("get")) {
                continue;
            }
            String answer = node.send(words(command, WORDS)).out();
            answers += answer.isBlank() ? 0 : 1;
            // It passes on the answer of a command of the other node.
            JSONObject source = command.equals("network:stats") ? paths.getJSONObject("/node/status") : path;
            problems.addAll(differences(command, source, answer));
        }
        assertThat(problems).isEmpty();
        assertThat(answers).isGreaterThan(25);
    }

    /// In a network of their own, for they change what the core's commands do.
    @Test
    void so_does_each_of_the_components_that_take_no_root() throws Exception {
        Path homes = Files.createDirectory(temp.resolve("components"));
        try (var own = new TestNetwork(homes)) {
            List<NodeProcess> all = own.network(4);
            NodeProcess founder = all.getFirst();
            TestNetwork.direct(founder, "bft");
            TestNetwork.direct(founder, "spores");
            for (String component : List.of("trust", "ipfs", "ram")) {
                founder.send("component", "load", component).ok();
            }
            own.amend(all, "rule", "directive", "quorum", "--validators", "founder,node1,node2,node3");
            TestNetwork.awaitVoters(founder, 3);
            TestNetwork.awaitActive(founder, "bft");
            Map<String, List<String>> words = fill(founder, homes);
            JSONObject paths = described(founder).getJSONObject("paths");
            List<String> problems = new ArrayList<>();
            List<String> asked = new ArrayList<>();
            for (String name : paths.keySet()) {
                JSONObject path = paths.getJSONObject(name);
                String command = name.substring(1).replace('/', ':');
                // A watch has no answer: it prints lines until it is ended.
                if (command.matches("(?!spore:watch)(trust|ipfs|spore|bft|ram|http):.*") && path.has("get")) {
                    asked.add(command);
                    String answer = founder.send(words(command, words)).ok().out();
                    assertThat(answer).as(command).isNotBlank();
                    problems.addAll(differences(command, path, answer));
                }
            }
            assertThat(problems).isEmpty();
            assertThat(asked).containsAll(words.keySet()).contains("bft:status", "ram:status", "http:status");
        }
    }

    /// Gives the components something to tell of.
    ///
    /// @return what their commands take to tell it
    private static Map<String, List<String>> fill(NodeProcess founder, Path folder) throws Exception {
        Path file = Files.writeString(folder.resolve("notes.txt"), "notes");
        String cid = founder.send("ipfs", "add", file.toString()).ok().out().replaceAll("(?s).*?(baf\\w+).*", "$1");
        founder.send("spore", "put", "app/limit", "20").ok();
        founder.send("trust", "report", "node1", "accuracy", "wrong", "sent other bytes")
                .ok();
        await().atMost(TestNetwork.SOON)
                .until(() -> founder.send("bft", "status").out().contains("votes"));
        // It stays open to the vote.
        TestNetwork.direct(founder, "greeter");
        return Map.of(
                "ipfs:why", List.of(cid),
                "spore:get", List.of("app/limit"),
                "spore:why", List.of("app/limit"),
                "trust:why", List.of("node1"));
    }

    private static String[] words(String command, Map<String, List<String>> taken) {
        List<String> words = new ArrayList<>(List.of(command));
        words.addAll(taken.getOrDefault(command, List.of()));
        words.add("--json");
        return words.toArray(String[]::new);
    }

    /// @param path what the API says of a command that looks
    /// @return how its answer differs from that; one that is blank does not
    static List<String> differences(String command, JSONObject path, String answer) {
        if (!(path.optQuery("/get/responses/200/content/application~1json/schema") instanceof JSONObject schema)) {
            return List.of(command + " does not say what it answers");
        }
        return answer.isBlank() || new JsonSchema(schema).fits(new JSONTokener(answer).nextValue())
                ? List.of()
                : List.of(command + " says " + schema + ", and answers " + answer);
    }

    /// The API, as a node describes it. It has `http` loaded from then on.
    static JSONObject described(NodeProcess node) throws Exception {
        node.send("node", "config", "network.mycelium.http", "port=0").ok();
        node.send("component", "load", "http").ok();
        String token = new JSONObject(node.send("http", "token", "new", "reader", "--json")
                        .ok()
                        .out())
                .getString("token");
        String port = await().until(
                        () -> Files.readString(node.home.resolve("run/http-port")), written -> !written.isEmpty());
        try (var client = HttpClient.newHttpClient()) {
            var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + "/api/v1/openapi.json"))
                    .header("Authorization", "Bearer " + token)
                    .build();
            return new JSONObject(client.send(request, BodyHandlers.ofString()).body());
        }
    }

    @Test
    void what_a_test_of_them_looks_for_is_found() {
        for (String bad : List.of(
                "{\"since\":\"1331 s\"}",
                "{\"a\":[{\"x\":\"20 ms\"}]}",
                "{\"x\":\"PT5M\"}",
                "{\"signed\":\"yesterday\"}",
                "{\"signed\":5}",
                "{\"x\":\"2026-11-24 10:00:00\"}",
                "{\"uptime seconds\":\"5\"}")) {
            List<String> wrong = new ArrayList<>();
            check("", parse(bad, wrong), wrong);
            assertThat(wrong).as(bad).hasSize(1);
        }
        List<String> wrong = new ArrayList<>();
        check("", parse("{\"signed\":null,\"since\":\"2026-11-24T10:00:00Z\",\"uptime seconds\":5}", wrong), wrong);
        check("", parse("{\"number\":\"1234567d\"}", wrong), wrong);
        assertThat(wrong).isEmpty();
        parse("{\"half\":", wrong);
        parse("plain text", wrong);
        assertThat(wrong).hasSize(2);
    }

    static Object parse(String text, List<String> wrong) {
        try {
            var tokens = new JSONTokener(text);
            Object value = tokens.nextValue();
            // Any word is a value to this parser.
            boolean quoted = !(value instanceof String) || text.startsWith("\"");
            if (!quoted || tokens.nextClean() != 0) {
                wrong.add("no JSON: " + text);
            }
            return value;
        } catch (JSONException e) {
            wrong.add("no JSON: " + text + ": " + e.getMessage());
            return JSONObject.NULL;
        }
    }

    static void check(String name, Object value, List<String> wrong) {
        switch (value) {
            case JSONObject object -> object.keySet().forEach(key -> checkField(key, object.get(key), wrong));
            case JSONArray array -> {
                // Lines of the log are text, and begin with a time as people read it.
                if (!name.equals("log")) {
                    array.forEach(one -> check(name, one, wrong));
                }
            }
            case String text -> {
                if (DURATION.matcher(text).matches()) {
                    wrong.add(name + " is a duration as text: " + text);
                } else if (DATE.matcher(text).matches() && !isTime(text)) {
                    wrong.add(name + " is a time, but not as in ISO 8601: " + text);
                }
            }
            default -> {}
        }
    }

    private static void checkField(String key, Object value, List<String> wrong) {
        if (TIMES.matcher(key).matches()
                && !(value == JSONObject.NULL || value instanceof String text && isTime(text))) {
            wrong.add(key + " is no time: " + value);
        } else if (DURATIONS.matcher(key).matches() && !(value instanceof Number)) {
            wrong.add(key + " is no number: " + value);
        } else {
            check(key, value, wrong);
        }
    }

    private static boolean isTime(String text) {
        try {
            Instant.parse(text);
            return true;
        } catch (DateTimeParseException e) {
            return false;
        }
    }
}
