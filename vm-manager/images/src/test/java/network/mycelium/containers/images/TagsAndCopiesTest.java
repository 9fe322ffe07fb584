package network.mycelium.containers.images;

import static network.mycelium.containers.images.DirectMember.source;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import network.mycelium.containers.images.members.MemberImages;
import network.mycelium.containers.images.model.Digest;
import network.mycelium.containers.images.model.ImageSource;
import network.mycelium.containers.images.model.Platform;
import network.mycelium.containers.images.model.Reference;
import network.mycelium.containers.images.serve.Registry;
import network.mycelium.containers.images.serve.RegistryServer;
import network.mycelium.containers.images.serve.Response;
import network.mycelium.containers.images.store.Pin;
import network.mycelium.containers.images.trust.ImagePolicy;
import network.mycelium.containers.images.trust.TestSigner;
import network.mycelium.testkit.images.LayoutMaker;
import network.mycelium.testkit.images.TarMaker;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/// Who decides what a tag means, and how an image outlives the node that fetched it.
class TagsAndCopiesTest {
    @TempDir
    Path home;

    private final List<Images> nodes = new ArrayList<>();
    private Images upstream;
    private Registry registry;
    private RegistryServer server;
    /// The status with which the registry answers everything; 0 while it works.
    private volatile int failure;
    private Reference app;

    @BeforeEach
    void a_registry() throws IOException {
        upstream = node();
        registry = upstream.registry();
        server = new RegistryServer(
                0, request -> failure != 0 ? new Response(failure, Map.of(), 0, out -> {}) : registry.answer(request));
        app = Reference.parse("127.0.0.1:%d/team/app".formatted(server.port()));
    }

    @AfterEach
    void close() throws Exception {
        server.close();
        registry.close();
        nodes.forEach(Images::close);
    }

    private Images node(ImageSource... members) throws IOException {
        nodes.add(new Images(home.resolve("node" + nodes.size()), 1L << 30, members));
        return nodes.getLast();
    }

    private Image add(Images node, Reference name, String content) throws IOException {
        byte[] layer = new TarMaker().file("a", content).bytes();
        var layout = new LayoutMaker(home.resolve(content));
        return node.importFrom(
                layout.of(layout.image(Platform.here().architecture(), layer, LayoutMaker.digest(layer))), name);
    }

    /// A node whose disk is new, apart from what its backup has.
    private Images restored(ImageSource... members) throws IOException {
        var settings = ImageSettings.usual(home.resolve("node" + nodes.size()), 1L << 30);
        nodes.add(new Images(settings.withImports(home.resolve("imports")), members));
        return nodes.getLast();
    }

    private Digest publish(String content) throws IOException {
        return add(upstream, Reference.parse("team/app"), content).manifest();
    }

    private Resolved renew(Images node) throws IOException {
        return node.renew(app, Platform.here());
    }

    @Test
    void the_registry_decides_a_tag_whatever_members_have_cached_or_imported() throws IOException {
        publish("old");
        Images operator = node();
        renew(operator);
        Images member = node();
        Image planted = add(member, app, "planted");
        Images node = node(source(new DirectMember("eve", member, false), new DirectMember("ann", operator, true)));
        renew(node);

        Digest current = publish("new");
        assertThat(renew(node).image().manifest()).isEqualTo(current);
        assertThat(renew(node).warning()).isEmpty();
        assertThat(node.find(planted.reference(), Platform.here()))
                .as("by digest")
                .isEqualTo(planted);
    }

    @Test
    void an_import_of_an_operator_overrides_the_registry_and_two_different_ones_are_refused() throws IOException {
        publish("public");
        Images ann = node();
        Images bob = node();
        Images node = node(source(new DirectMember("ann", ann, true), new DirectMember("bob", bob, true)));
        Digest imported = add(bob, app, "ours").manifest();
        assertThat(renew(node).image().manifest()).isEqualTo(imported);
        add(ann, app, "other");
        assertThatThrownBy(() -> renew(node)).hasMessageContainingAll("different images", "on ann", "on bob");
    }

    @Test
    void an_imported_tag_keeps_its_meaning_after_the_loss_of_the_images() throws IOException {
        Digest published = publish("public");
        Digest own = add(restored(), app, "ours").manifest();
        Images member = node();
        add(member, Reference.parse("copy"), "ours");

        assertThatThrownBy(() -> renew(restored())).hasMessageContaining("Import it again");
        Images operator = restored(source(new DirectMember("bob", member, false)));
        assertThat(renew(operator).image().manifest()).isEqualTo(own);

        assertThat(operator.store().remove(app)).isTrue();
        assertThat(renew(restored()).image().manifest()).isEqualTo(published);
    }

    @Test
    void an_unreachable_operator_is_named_and_a_tag_that_changes_with_that_is_suspect() throws IOException {
        Digest published = publish("public");
        Images ann = node();
        Digest imported = add(ann, app, "ours").manifest();
        List<DirectMember> present = new ArrayList<>(List.of(new DirectMember("ann", ann, true)));
        var members = new MemberImages(() -> present, () -> present.isEmpty() ? List.of("ann") : List.of());
        Images node = node(members);
        assertThat(renew(node).warning()).isEmpty();
        present.clear();
        Resolved changed = renew(node);
        assertThat(changed.isSuspect()).isTrue();
        assertThat(changed.warning().orElseThrow()).contains("(ann)", published.toString(), "was " + imported);
        Resolved first = renew(node(members));
        assertThat(first.isSuspect()).isFalse();
        assertThat(first.warning().orElseThrow()).contains("(ann)");
    }

    @Test
    @Tag("slow")
    void a_registry_that_gives_no_answer_is_reported_and_no_ordinary_member_stands_in() throws IOException {
        Digest old = publish("old");
        Images operator = node();
        renew(operator);
        Images member = node();
        add(member, app, "planted");
        failure = 429;

        for (Images node : List.of(operator, node(source(new DirectMember("ann", operator, true))))) {
            Resolved found = renew(node);
            assertThat(found.image().manifest()).isEqualTo(old);
            assertThat(found.warning().orElseThrow()).contains("is unavailable", "rate limiting", old.toString());
        }
        Images node = node(source(new DirectMember("eve", member, false)));
        assertThatThrownBy(() -> renew(node)).hasMessageContainingAll("cannot be found", "is unavailable");
    }

    @Test
    void a_refusal_is_no_outage_so_the_last_known_image_does_not_stand_in() throws IOException {
        publish("old");
        Images operator = node();
        renew(operator);
        failure = 403;

        assertThatThrownBy(() -> renew(operator)).hasMessageContainingAll("denied access", "container login");
    }

    @Test
    void a_copy_serves_layers_and_signature_without_the_registry_and_the_first_node() throws Exception {
        publish("private");
        Images first = node();
        Image image = renew(first).image();
        var signer = new TestSigner();
        first.sign(image, signer);
        Images keeper = node(source(new DirectMember("first", first, true)));
        assertThatThrownBy(() -> keeper.copies().fetch(image.reference())).hasMessageContaining("cannot be fetched");
        assertThat(keeper.copies().stored(image.reference())).isEmpty();

        first.fetchLayers(image);
        failure = 429;
        keeper.copies().fetch(image.reference());

        var members = source(new DirectMember("keeper", keeper, false));
        assertThat(first.copies().stored(image.reference())).hasSize(3).allMatch(members::has);
        Images last = node(members);
        last.allow(new ImagePolicy(Set.of(signer.key()), TestSigner::isSigned));
        last.fetchLayers(last.find(image.reference(), Platform.here()));
        assertThat(last.copies().stored(image.reference())).hasSize(3);
    }

    @Test
    void a_protected_image_stays_when_its_tag_is_forgotten() throws IOException {
        Images node = node();
        Reference deployed = add(node, app, "deployed").reference();
        try (Pin _ = node.copies().protect(deployed)) {
            node.store().remove(app);
            assertThat(node.copies().stored(deployed)).hasSize(3);
        }
    }
}
