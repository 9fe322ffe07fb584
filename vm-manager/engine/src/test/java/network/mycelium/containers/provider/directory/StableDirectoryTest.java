package network.mycelium.containers.provider.directory;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import network.mycelium.node.Fakes;
import network.mycelium.spores.service.Directory;
import network.mycelium.spores.service.Health;
import network.mycelium.spores.service.Registration;
import network.mycelium.spores.service.Service;
import org.junit.jupiter.api.Test;

class StableDirectoryTest {
    private static Directory provider(List<String> calls) {
        Registration handle = Fakes.of(
                Registration.class,
                Map.of(
                        "health", Fakes.doing(given -> calls.add("health " + given.getFirst())),
                        "close", Fakes.doing(given -> calls.add("close"))));
        return Fakes.of(
                Directory.class,
                Map.of(
                        "register",
                        given -> {
                            calls.add("register " + ((Service) given.getFirst()).name());
                            return handle;
                        },
                        "watch",
                        given -> {
                            calls.add("watch " + given.getFirst());
                            return handle;
                        }));
    }

    @Test
    void what_is_open_is_renewed_with_the_next_provider() throws Exception {
        var directory = new StableDirectory();
        directory.attach(provider(new ArrayList<>()));
        Registration web = directory.register(new Service("web", "/tcp", Map.of()));
        Registration ended = directory.register(new Service("ended", "/tcp", Map.of()));
        directory.detach();
        web.health(Health.CRITICAL);
        ended.close();
        AutoCloseable watch = directory.watch("db", found -> {});
        assertThat(directory.find("web")).isEmpty();

        List<String> calls = new ArrayList<>();
        directory.attach(provider(calls));
        watch.close();
        assertThat(calls).containsExactly("register web", "health CRITICAL", "watch db", "close");
    }
}
