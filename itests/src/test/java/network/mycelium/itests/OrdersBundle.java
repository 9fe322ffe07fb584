package network.mycelium.itests;

import java.nio.file.Path;
import java.util.List;
import network.mycelium.testkit.TestBundle;

/// A Karaf user's Blueprint bundle with a JAX-RS endpoint. It stores its version in a database, and returns all
/// versions that are there.
final class OrdersBundle {
    private static final String JAX_RS = "jakarta.ws.rs:jakarta.ws.rs-api:2.1.6";

    private OrdersBundle() {}

    /// @param broken whether its bean throws
    static Path write(Path directory, String version, boolean broken) throws Exception {
        return TestBundle.named("test.orders", version)
                .compiledWith(MavenCentral.fetch(List.of(JAX_RS), directory.resolve("api"))
                        .get(JAX_RS))
                .add("Import-Package", "javax.ws.rs,javax.sql")
                .source("test.orders.Orders", """
                        package test.orders;
                        @javax.ws.rs.Path("/")
                        public class Orders {
                            private final javax.sql.DataSource source;
                            private final String greeting;
                            public Orders(javax.sql.DataSource source, String greeting) {
                                if (%s) {
                                    throw new IllegalStateException("no schema");
                                }
                                this.source = source;
                                this.greeting = greeting;
                            }
                            @javax.ws.rs.GET
                            public String count() throws Exception {
                                try (var connection = source.getConnection(); var sql = connection.createStatement()) {
                                    sql.execute("create table if not exists seen(version varchar primary key)");
                                    sql.execute("merge into seen values ('%s')");
                                    var rows = sql.executeQuery("select listagg(version, ' ') from seen");
                                    rows.next();
                                    return greeting + " " + rows.getString(1);
                                }
                            }
                        }
                        """.formatted(broken, version))
                .file("OSGI-INF/blueprint/orders.xml", TestBundle.text("""
                        <blueprint xmlns="http://www.osgi.org/xmlns/blueprint/v1.0.0"
                            xmlns:cm="http://aries.apache.org/blueprint/xmlns/blueprint-cm/v1.1.0"
                            xmlns:jaxrs="http://cxf.apache.org/blueprint/jaxrs">
                          <cm:property-placeholder persistent-id="test.orders" update-strategy="reload"/>
                          <reference id="source" interface="javax.sql.DataSource" filter="(dataSourceName=orders)"/>
                          <bean id="orders" class="test.orders.Orders">
                            <argument ref="source"/><argument value="${greeting}"/>
                          </bean>
                          <jaxrs:server id="server" address="/orders">
                            <jaxrs:serviceBeans><ref component-id="orders"/></jaxrs:serviceBeans>
                          </jaxrs:server>
                        </blueprint>
                        """))
                .write(directory);
    }
}
