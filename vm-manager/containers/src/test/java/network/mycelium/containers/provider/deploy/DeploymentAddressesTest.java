package network.mycelium.containers.provider.deploy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.mycelium.containers.core.Deployment;
import network.mycelium.containers.core.address.ServiceAddresses;
import network.mycelium.containers.core.document.Document;
import org.junit.jupiter.api.Test;

class DeploymentAddressesTest {
    private final List<Deployment> deployed = new ArrayList<>();
    private final DeploymentAddresses addresses =
            new DeploymentAddresses(ServiceAddresses.of("10.96.0.0/24"), () -> deployed, () -> 3);

    private Deployment deploy(String name, String fields) {
        Document document =
                Document.parse("{'name':'%s',%s}".formatted(name, fields).replace('\'', '"'));
        Optional<Deployment> before =
                deployed.stream().filter(each -> each.name().equals(name)).findFirst();
        String address = before.map(Deployment::address).orElseGet(() -> addresses.choose(document.deployment()));
        Deployment assigned =
                addresses.assign(document.with("address", address), before).deployment();
        before.ifPresent(deployed::remove);
        deployed.add(assigned);
        return assigned;
    }

    @Test
    void replicas_keep_their_addresses_and_no_other_service_gets_them() {
        List<String> few = deploy("web", "'image':'a','replicas':8").discovery().addressBlocks();
        Deployment web = deploy("web", "'image':'a','replicas':55");
        List<String> all = new ArrayList<>(web.discovery().addressBlocks());
        assertThat(all).hasSize(6).startsWith(few.getFirst());

        all.add(web.address());
        for (int i = 0; i < 8; i++) {
            all.add(deploy("other" + i, "'image':'a'").address());
        }
        assertThat(all).doesNotHaveDuplicates();
    }

    @Test
    void a_published_port_belongs_to_one_deployment_on_each_node() {
        String port = "'image':'a','ports':[{'port':80,'published':8080%s}],'placement':{'labels':{%s}}";
        deploy("web", port.formatted("", "'zone':'a'"));
        deploy("web", port.formatted("", "'zone':'a'"));
        deploy("udp", port.formatted(",'protocol':'udp'", ""));
        deploy("apart", port.formatted("", "'zone':'b'"));

        assertThatIllegalArgumentException()
                .isThrownBy(() -> deploy("second", port.formatted(",'publishedAddress':'127.0.0.1'", "'disk':'ssd'")))
                .withMessageStartingWith("second cannot publish port 127.0.0.1:8080, because web does.");
    }

    @Test
    void a_service_does_not_replace_a_deployment() {
        deploy("web", "'image':'a'");

        assertThatIllegalArgumentException()
                .isThrownBy(() -> deploy("web", "'kind':'service','ports':[80],'targets':['a']"))
                .withMessageStartingWith("web is the name of a deployment.");
    }
}
