package network.mycelium.kubernetes.core.ingress;

import static network.mycelium.kubernetes.core.ingress.IngressCluster.annotated;
import static network.mycelium.kubernetes.core.ingress.IngressCluster.ingress;
import static network.mycelium.kubernetes.core.ingress.IngressCluster.rule;
import static network.mycelium.kubernetes.core.object.JsonObject.object;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.mycelium.kubernetes.core.api.WritePolicy;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.Metadata;
import network.mycelium.kubernetes.core.object.ObjectKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class IngressControllerTest {
    private static final JsonObject SITE = ingress("shop", "site", rule("shop.example", "Prefix", "/", "web"));

    private final IngressCluster cluster = new IngressCluster();

    private List<Kind> traefik() {
        return List.of(Kind.SECRET, Kind.DEPLOYMENT, Kind.SERVICE).stream()
                .filter(kind -> cluster.store.get(TraefikObjects.key(kind)).isPresent())
                .toList();
    }

    private JsonObject stored(ObjectKey key) {
        return cluster.store.get(key).orElseThrow();
    }

    @Test
    void traefik_runs_only_while_an_ingress_of_its_class_exists() {
        cluster.writes.upsert(ingress("shop", "other").withAt(List.of("spec", "ingressClassName"), "nginx"));
        cluster.controller.pass();
        assertThat(traefik()).isEmpty();

        JsonObject site = cluster.writes.upsert(SITE);
        cluster.controller.pass();
        assertThat(traefik()).hasSize(3);

        cluster.writes.delete(ObjectKey.of(site), Metadata.uid(site));
        assertThat(cluster.controller.isIdle()).isFalse();
        cluster.controller.pass();
        assertThat(traefik()).isEmpty();
    }

    @Test
    void an_operator_s_changes_and_own_objects_stay() {
        cluster.writes.upsert(Kind.SERVICE.newObject(TraefikObjects.NAMESPACE, TraefikObjects.NAME));
        cluster.controller.pass();
        assertThat(traefik()).containsExactly(Kind.SERVICE);

        cluster.writes.upsert(SITE);
        cluster.controller.pass();
        ObjectKey key = TraefikObjects.key(Kind.DEPLOYMENT);
        cluster.writes.modify(key, deployment -> deployment.withAt(List.of("spec", "replicas"), 3));
        long revision = cluster.store.revision();
        cluster.controller.pass();

        assertThat(cluster.store.revision()).isEqualTo(revision);
    }

    @Test
    void an_ingress_has_the_addresses_of_the_nodes_while_traefik_is_ready() {
        cluster.addService("shop", "web", 80);
        cluster.writes.upsert(SITE);
        cluster.controller.pass();
        cluster.writes.modify(
                TraefikObjects.key(Kind.SERVICE),
                service -> service.withAt(
                        List.of("status", "loadBalancer", "ingress"),
                        List.of(object("ip", "192.0.2.1", "ipMode", "VIP"))));
        cluster.controller.pass();
        assertThat(stored(ObjectKey.of(SITE)).child("status", "loadBalancer")).isEmpty();
        assertThat(cluster.controller.problems())
                .containsExactly("Deployment kube-system/ingress-traefik has no ready pod");

        cluster.writes.modify(
                TraefikObjects.key(Kind.DEPLOYMENT),
                deployment -> deployment.withAt(List.of("status", "availableReplicas"), 1));
        cluster.controller.pass();

        assertThat(stored(ObjectKey.of(SITE)).children("status", "loadBalancer", "ingress"))
                .containsExactly(object("ip", "192.0.2.1"));
        assertThat(cluster.controller.problems()).isEmpty();
    }

    @Test
    void each_problem_is_one_event_and_names_no_object_of_another_namespace() {
        cluster.addService("shop", "web", 80);
        cluster.writes.upsert(SITE);
        cluster.writes.upsert(Kind.SECRET
                .newObject("blog", "path")
                .with("data", object("tls.crt", "L2V0Yy9hLmNydA==", "tls.key", "")));
        cluster.writes.upsert(Kind.SERVICE.newObject("blog", "outside").with("spec", object("type", "ExternalName")));
        cluster.writes.upsert(Kind.SERVICE.newObject("blog", "portless"));
        cluster.writes.upsert(ingress(
                        "blog",
                        "late",
                        rule("shop.example", "Prefix", "/", "web"),
                        rule("a.example", "Prefix", "/", "web"),
                        rule("b.example", "Prefix", "/", "outside"),
                        rule("c.example", "Prefix", "/", "portless"))
                .withAt(List.of("spec", "tls"), List.of(object("secretName", "absent"), object("secretName", "path"))));

        cluster.controller.pass();
        cluster.controller.pass();

        assertThat(cluster.store.list(Kind.EVENT, "blog"))
                .extracting(event -> event.text("message"))
                .containsExactlyInAnyOrder(
                        "shop.example/ is ignored: an Ingress of another namespace already has it",
                        "the Service \"web\" does not exist",
                        "the Service \"outside\" has the type ExternalName, which is not supported",
                        "the Service \"portless\" has no TCP port http",
                        "the Secret \"absent\" does not exist",
                        "the Secret \"path\" lacks tls.crt or tls.key in PEM format");
    }

    @Test
    void a_tenant_and_a_backend_that_is_no_service_are_refused() {
        JsonObject bucket = SITE.withAt(List.of("spec", "defaultBackend", "resource"), object("name", "bucket"));

        assertThat(admit(SITE, false)).isEqualTo(SITE);
        assertThatThrownBy(() -> admit(SITE, true)).hasMessageContaining("is forbidden: a token that is limited");
        assertThatThrownBy(() -> admit(bucket, false)).hasMessageContaining("spec.defaultBackend.resource: Forbidden");
    }

    private JsonObject admit(JsonObject ingress, boolean tenant) {
        var write = new WritePolicy.Write(ObjectKey.of(ingress), Optional.empty(), ingress, tenant, _ -> {});
        return cluster.policy.admit(write, cluster.store);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            10.96.0.5 | 80  | ''                | http://10.96.0.5:80
            10.96.0.5 | 443 | ''                | https://10.96.0.5:443
            10.96.0.5 | 80  | kubernetes.io/h2c | h2c://10.96.0.5:80
            None      | 80  | ''                | http://web.shop:8080
            """)
    void the_service_decides_the_address_and_the_protocol(String address, int port, String protocol, String url) {
        JsonObject declared = object("name", "http", "port", port, "targetPort", 8080, "appProtocol", protocol);
        cluster.writes.upsert(Kind.SERVICE
                .newObject("shop", "web")
                .with("spec", object("clusterIP", address, "ports", List.of(declared))));
        cluster.writes.upsert(SITE);

        assertThat(new TraefikConfig(cluster.store).text()).contains("\"url\":\"" + url + "\"");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            traefik.ingress.kubernetes.io/router.middlewares   | auth@file  | 1 | 0
            traefik.ingress.kubernetes.io/router.tls.options   | strict     | 1 | 0
            traefik.ingress.kubernetes.io/router.entrypoints   | traefik    | 1 | 0
            traefik.ingress.kubernetes.io/router.entrypoints   | web        | 0 | 0
            traefik.ingress.kubernetes.io/router.tls           | yes        | 1 | 0
            nginx.ingress.kubernetes.io/auth-url               | /login     | 1 | 0
            nginx.ingress.kubernetes.io/whitelist-source-range | 10.0.0.0/8 | 1 | 0
            ingress.kubernetes.io/ssl-redirect                 | true       | 1 | 0
            ingress.kubernetes.io/ssl-redirect                 | false      | 0 | 1
            nginx.ingress.kubernetes.io/proxy-body-size        | 8m         | 0 | 1
            cert-manager.io/cluster-issuer                     | acme       | 0 | 1
            kubernetes.io/ingress.class                        | nginx      | 0 | 1
            example.com/author                                 | shop       | 0 | 0
            """)
    void an_annotation_that_protects_a_backend_is_never_ignored(String name, String value, int refused, int warned) {
        List<String> warnings = new ArrayList<>();

        assertThat(IngressRules.review(annotated(SITE, name, value), warnings::add))
                .hasSize(refused);
        assertThat(warnings).hasSize(warned);
    }
}
