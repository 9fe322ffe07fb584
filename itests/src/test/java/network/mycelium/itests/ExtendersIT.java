package network.mycelium.itests;

import static network.mycelium.testkit.TestNetwork.rows;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import network.mycelium.testkit.FreePorts;
import network.mycelium.testkit.NodeProcess;
import network.mycelium.testkit.TestBundle;
import org.json.JSONObject;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/// Applications of real Aries Blueprint, Pax Web and Aries JAX-RS on one node: they count as running only if they do.
@Tag("core")
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class ExtendersIT {
    private static final String BUNDLES = """
            org.ow2.asm asm,asm-commons,asm-tree,asm-analysis 9.8
            org.apache.aries.proxy org.apache.aries.proxy 1.1.14
            org.apache.aries.blueprint org.apache.aries.blueprint.api 1.0.1
            org.apache.aries.blueprint org.apache.aries.blueprint.core 1.10.3
            org.apache.felix org.apache.felix.http.servlet-api 1.2.0
            org.ops4j.pax.web pax-web-api,pax-web-spi,pax-web-runtime,pax-web-jetty,pax-web-tomcat-common 8.0.33
            org.ops4j.pax.web pax-web-extender-war,pax-web-extender-whiteboard 8.0.33
            org.eclipse.jetty jetty-util,jetty-util-ajax,jetty-io,jetty-http,jetty-xml,jetty-server 9.4.57.v20241219
            org.eclipse.jetty jetty-servlet,jetty-servlets,jetty-security,jetty-continuation 9.4.57.v20241219
            org.eclipse.jetty jetty-jmx,jetty-jaas 9.4.57.v20241219
            org.apache.aries.jax.rs org.apache.aries.jax.rs.whiteboard 2.0.2
            org.apache.aries.component-dsl org.apache.aries.component-dsl.component-dsl 1.2.2
            org.apache.cxf cxf-core,cxf-rt-frontend-jaxrs,cxf-rt-transports-http,cxf-rt-security 3.6.10
            org.apache.cxf cxf-rt-rs-client,cxf-rt-rs-sse 3.6.10
            com.fasterxml.woodstox woodstox-core 6.7.0
            org.codehaus.woodstox stax2-api 4.2.2
            org.apache.servicemix.bundles org.apache.servicemix.bundles.jaxb-runtime 2.3.2_1
            org.apache.ws.xmlschema xmlschema-core 2.3.2
            org.apache.aries.spec org.apache.aries.javax.jax.rs-api 1.0.1
            org.osgi org.osgi.service.jaxrs 1.0.0
            """;

    private static final List<String> EXTENDERS = List.of(
            "karaf-base",
            "org.apache.aries.proxy",
            "org.apache.aries.blueprint.core",
            "org.ops4j.pax.web.pax-web-jetty",
            "org.ops4j.pax.web.pax-web-runtime",
            "org.ops4j.pax.web.pax-web-extender-whiteboard",
            "org.ops4j.pax.web.pax-web-extender-war");

    @TempDir
    static Path temp;

    private static Map<String, Path> jars;
    private static NodeProcess node;
    private static int port;

    @BeforeAll
    static void start() throws Exception {
        jars = MavenCentral.fetch(
                BUNDLES.lines()
                        .map(line -> line.split(" "))
                        .flatMap(parts ->
                                Stream.of(parts[1].split(",")).map(name -> parts[0] + ":" + name + ":" + parts[2]))
                        .toList(),
                temp.resolve("jars"));
        try (var free = new FreePorts(1)) {
            port = free.numbers().getFirst();
        }
        node = NodeProcess.start(temp.resolve("home"));
        node.send("repo", "keygen", temp.resolve("key.pem").toString()).ok();
        publish(List.copyOf(jars.values()));
        node.send("repo", "add", temp.resolve("repository").toString(), "--unsigned")
                .ok();
        offer(TestBundle.named("test.address", "1.0.0").activator("""
                System.setProperty("org.osgi.service.http.port", "%d");
                System.setProperty("org.ops4j.pax.web.listening.addresses", "127.0.0.1");""".formatted(port), ""));
        node.send("component", "load", "test.address").ok();
        for (String extender : EXTENDERS) {
            node.send("component", "load", extender).ok();
        }
        awaitServer();
        offer(TestBundle.named("test.taken", "1.0.0").add("Web-ContextPath", "/taken"));
        node.send("component", "load", "test.taken").ok();
    }

    @AfterAll
    static void stop() throws Exception {
        if (node != null) {
            node.close();
        }
    }

    /// Pax Web starts its server on a thread of its own.
    private static void awaitServer() {
        node.await("the HTTP server").untilAsserted(() -> assertThat(get("/")).startsWith("status"));
    }

    private static void publish(List<Path> files) throws IOException {
        List<String> command = new ArrayList<>(
                List.of("repo", "publish", temp.resolve("repository").toString()));
        files.forEach(jar -> command.add(jar.toString()));
        command.addAll(List.of("--key", temp.resolve("key.pem").toString(), "--license", "see the project's page"));
        node.send(command.toArray(String[]::new)).ok();
    }

    private static void offer(TestBundle... bundles) throws IOException {
        List<Path> files = new ArrayList<>();
        for (TestBundle bundle : bundles) {
            jars.values().forEach(bundle::compiledWith);
            files.add(bundle.write(temp.resolve("built")));
        }
        publish(files);
        node.send("repo", "refresh").ok();
    }

    private static String get(String path) throws Exception {
        try (HttpClient client = HttpClient.newHttpClient()) {
            var request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                    .build();
            HttpResponse<String> response = client.send(request, HttpResponse.BodyHandlers.ofString());
            return response.statusCode() == 200 ? response.body() : "status " + response.statusCode();
        }
    }

    private static String status(String component) throws IOException {
        JSONObject row = rows(node, "component", "list").stream()
                .filter(one -> one.getString("name").equals(component))
                .findFirst()
                .orElseThrow();
        return (row.getString("version") + " " + row.getString("state") + " " + row.getString("problem")).strip();
    }

    private static void awaitStatus(String component, String... parts) {
        node.await(component + " with " + List.of(parts))
                .untilAsserted(() -> assertThat(status(component)).contains(parts));
    }

    /// A bundle that answers with its version at `/KIND/version`; a broken one fails in the way that is usual there.
    private static TestBundle application(String kind, String version, boolean broken) {
        String name = "test." + kind;
        String failure = broken ? "throw new IllegalStateException(\"no disk\");" : "";
        TestBundle bundle = TestBundle.named(name, version)
                .add("Import-Package", "javax.servlet,javax.servlet.http")
                .source(name + ".Page", """
                        package %s;
                        import javax.servlet.http.*;
                        public class Page extends HttpServlet {
                            public void init() { %s }
                            public void doGet(HttpServletRequest request, HttpServletResponse response)
                                    throws java.io.IOException {
                                response.getWriter().print("%s");
                            }
                        }""".formatted(name, kind.matches("blueprint|alias") ? failure : "", version));
        String path = "/" + kind + "/version";
        return switch (kind) {
            case "blueprint" -> bundle.file("OSGI-INF/blueprint/page.xml", TestBundle.text("""
                    <blueprint xmlns="http://www.osgi.org/xmlns/blueprint/v1.0.0">
                      <service interface="javax.servlet.Servlet" ref="page">
                        <service-properties>
                          <entry key="osgi.http.whiteboard.servlet.pattern" value="%s"/>
                        </service-properties>
                      </service>
                      <bean id="page" class="test.blueprint.Page" init-method="init"/>
                    </blueprint>""".formatted(path)));
            case "web" ->
                bundle.add("Web-ContextPath", broken ? "/taken" : "/web").file("WEB-INF/web.xml", TestBundle.text("""
                    <web-app xmlns="http://xmlns.jcp.org/xml/ns/javaee" version="3.1">
                      <servlet><servlet-name>page</servlet-name><servlet-class>test.web.Page</servlet-class></servlet>
                      <servlet-mapping>
                        <servlet-name>page</servlet-name><url-pattern>/version</url-pattern>
                      </servlet-mapping>
                    </web-app>"""));
            case "alias" ->
                bundle.add("Import-Package", "org.osgi.service.http").activator("""
                    new Page().init();
                    context.getService(context.getServiceReference(org.osgi.service.http.HttpService.class))
                            .registerServlet("%s", new Page(), null, null);""".formatted(path), "");
            case "servlet" ->
                bundle.activator(
                        registers(
                                "javax.servlet.Servlet",
                                "Page",
                                "osgi.http.whiteboard.servlet.pattern",
                                path,
                                "osgi.http.whiteboard.context.select",
                                "(osgi.http.whiteboard.context.name=%s)".formatted(broken ? "none" : "default")),
                        "");
            default ->
                bundle.add("Import-Package", "javax.ws.rs")
                        .source(name + ".Resource", """
                            package test.rest;
                            @javax.ws.rs.Path("%s")
                            public class Resource {
                                @javax.ws.rs.GET public String get() { return "%s"; }
                            }""".formatted(path, version))
                        .activator(
                                registers(
                                        "Object",
                                        "Resource",
                                        "osgi.jaxrs.resource",
                                        "true",
                                        "osgi.jaxrs.name",
                                        broken ? ".invalid" : "rest"),
                                "");
        };
    }

    private static String registers(String type, String implementation, String... properties) {
        return "context.registerService(%s.class, new %s(), new java.util.Hashtable<>(java.util.Map.of(\"%s\")));"
                .formatted(type, implementation, String.join("\", \"", properties));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource({
        "blueprint, its Blueprint container failed, no disk",
        "web, its web application /taken, another bundle uses",
        "alias, did not start, no disk",
        "servlet, servlet whiteboard service, is not served",
        "rest, JAX-RS whiteboard service, its properties are invalid"
    })
    void an_update_serves_at_once_and_a_broken_one_is_undone(String kind, String what, String why) throws Exception {
        String name = "test." + kind;
        String path = "/" + kind + "/version";
        if (kind.equals("rest")) {
            node.send("component", "load", "org.apache.aries.jax.rs.whiteboard").ok();
        }
        offer(application(kind, "1.0.0", false), application(kind, "1.1.0", false), application(kind, "1.2.0", true));

        node.send("component", "load", name + "@1.0.0").ok();
        assertThat(get(path)).isEqualTo("1.0.0");
        node.send("component", "update", name + "@1.1.0").ok();
        assertThat(get(path)).isEqualTo("1.1.0");

        assertThat(node.send("component", "update", name).err()).contains(name + " 1.2.0", what, why);
        assertThat(get(path)).isEqualTo("1.1.0");
        assertThat(node.send("component", "diag", name).ok().out()).contains(what, why);
        if (kind.equals("blueprint")) {
            assertThat(node.send("bundle:diag", name).ok().out()).contains("at test.blueprint.Page.init(");
        }

        node.send("component", "restart", name).ok();
        assertThat(get(path)).isEqualTo("1.1.0");
        assertThat(status(name)).isEqualTo("1.1.0 ACTIVE");
        assertThat(node.send("component", "diag", name).ok().out()).doesNotContain("[not required to be ready]");
        node.send("component", "unload", name).ok();
    }

    @Test
    void a_container_names_its_missing_service_and_runs_when_that_returns() throws Exception {
        offer(
                TestBundle.named("test.source", "1.0.0").service("orders", "7"),
                TestBundle.named("test.user", "1.0.0").file("OSGI-INF/blueprint/user.xml", TestBundle.text("""
                        <blueprint xmlns="http://www.osgi.org/xmlns/blueprint/v1.0.0">
                          <reference-list id="source" interface="java.util.function.Supplier" filter="(of=orders)"
                              member-type="service-reference"/>
                        </blueprint>""")));
        node.send("component", "load", "test.source").ok();
        node.send("component", "load", "test.user").ok();

        node.send("component", "unload", "test.source").ok();
        awaitStatus("test.user", "FAILED", "its Blueprint container waits for", "(of=orders)");
        NodeProcess.Answer health = node.send("node", "health");
        assertThat(health.out() + health.err()).contains("(of=orders)");
        // Now the container is in its grace period.
        assertThat(node.send("component", "restart", "test.user").err()).contains("waits for", "(of=orders)");
        assertThat(node.send("component", "diag", "test.user").ok().out()).contains("(of=orders)");

        node.send("component", "load", "test.source").ok();
        awaitStatus("test.user", "ACTIVE");

        node.send("component", "unload", "org.apache.aries.blueprint.core").ok();
        awaitStatus("test.user", "FAILED", "requires a Blueprint extender");
        node.send("component", "load", "org.apache.aries.blueprint.core").ok();
        awaitStatus("test.user", "ACTIVE");
    }
}
