package network.mycelium.kubernetes.core.api;

import static network.mycelium.kubernetes.core.object.JsonObject.object;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Stream;
import network.mycelium.kubernetes.core.object.FieldSelector;
import network.mycelium.kubernetes.core.object.FieldValidation;
import network.mycelium.kubernetes.core.object.JsonObject;
import network.mycelium.kubernetes.core.object.Kind;
import network.mycelium.kubernetes.core.object.LabelSelector;
import network.mycelium.kubernetes.core.object.Metadata;
import network.mycelium.kubernetes.core.object.ObjectKey;
import network.mycelium.kubernetes.core.store.CachedStore;
import network.mycelium.kubernetes.core.store.ControllerWrites;
import network.mycelium.kubernetes.core.store.MemoryStore;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ObjectApiTest {
    private static final WriteOptions OPTIONS =
            new WriteOptions("test", false, false, FieldValidation.STRICT, false, _ -> {});

    private final MemoryStore store = new MemoryStore();
    private final InstantSource clock = InstantSource.fixed(Instant.parse("2027-01-01T00:00:00Z"));
    private final ControllerWrites writes = new ControllerWrites(store, clock, UUID::randomUUID);
    private final ObjectApi api = new ObjectApi(store, WritePolicy.NONE, clock, UUID::randomUUID);
    private final GarbageCollector collector = new GarbageCollector(store, writes, clock);

    @BeforeEach
    void settle() {
        long before;
        do {
            before = store.revision();
            collector.pass();
        } while (store.revision() != before);
    }

    private static ObjectKey key(String name) {
        return new ObjectKey(Kind.CONFIG_MAP, "default", name);
    }

    private JsonObject create(String name, JsonObject... owners) {
        List<JsonObject> references = Stream.of(owners)
                .map(owner -> Metadata.controllerReference(owner).without("controller"))
                .toList();
        return api.create(
                Kind.CONFIG_MAP,
                "default",
                Metadata.with(Kind.CONFIG_MAP.newObject("default", name), "ownerReferences", references),
                OPTIONS);
    }

    private void finalizers(ObjectKey key, String... names) {
        writes.modify(key, object -> Metadata.with(object, "finalizers", List.of(names)));
        settle();
    }

    private void delete(ObjectKey key, DeleteOptions.Propagation propagation) {
        api.delete(key, new DeleteOptions(propagation, "", "", OptionalLong.empty(), false));
        settle();
    }

    private List<String> names() {
        return store.list(Kind.CONFIG_MAP, "").stream().map(Metadata::name).toList();
    }

    @Test
    void a_deletion_cascades_to_objects_that_have_no_other_owner() {
        JsonObject owner = create("owner");
        create("grandchild", create("child", owner));
        create("shared", owner, create("other"));
        delete(key("owner"), DeleteOptions.Propagation.BACKGROUND);
        assertThat(names()).containsExactly("other", "shared");
        assertThat(Metadata.owners(store.get(key("shared")).orElseThrow())).hasSize(1);
    }

    @Test
    void a_foreground_deletion_waits_for_the_last_descendant() {
        create("grandchild", create("child", create("owner")));
        finalizers(key("grandchild"), "example.org/hold");
        delete(key("owner"), DeleteOptions.Propagation.FOREGROUND);
        assertThat(store.list(Kind.CONFIG_MAP, "")).hasSize(3).allMatch(Metadata::isTerminating);
        finalizers(key("grandchild"));
        assertThat(names()).isEmpty();
    }

    @Test
    void an_orphan_and_the_dependent_of_a_lost_owner_stay() {
        create("orphan", create("owner"));
        create("survivor", create("lost"));
        store.cache().forget(key("lost"));
        delete(key("owner"), DeleteOptions.Propagation.ORPHAN);
        assertThat(names()).containsExactly("orphan", "survivor");
    }

    @Test
    void a_namespace_goes_after_its_objects() {
        api.create(Kind.NAMESPACE, "", Kind.NAMESPACE.newObject("", "shop"), OPTIONS);
        var held = new ObjectKey(Kind.CONFIG_MAP, "shop", "held");
        api.create(Kind.CONFIG_MAP, "shop", Kind.CONFIG_MAP.newObject("shop", "held"), OPTIONS);
        create("elsewhere");
        finalizers(held, "example.org/hold");
        assertThat(store.list(Kind.SERVICE_ACCOUNT, "shop")).hasSize(1);

        delete(ObjectKey.ofNamespace("shop"), DeleteOptions.Propagation.BACKGROUND);
        assertThat(store.get(ObjectKey.ofNamespace("shop")).orElseThrow().text("status", "phase"))
                .isEqualTo("Terminating");
        finalizers(held);
        assertThat(store.get(ObjectKey.ofNamespace("shop"))).isEmpty();
        assertThat(store.list(Kind.SERVICE_ACCOUNT, "shop")).isEmpty();
        assertThat(names()).containsExactly("elsewhere");
    }

    @Test
    void a_write_that_another_overtakes_is_repeated_unless_it_names_a_version() {
        create("a");
        var overtakes = new AtomicInteger();
        var racing = new ObjectApi(
                store,
                (write, _) -> {
                    if (overtakes.getAndDecrement() > 0) {
                        writes.modify(
                                key("a"),
                                object -> Metadata.with(object, "labels", object("at", "" + store.revision())));
                    }
                    return write.object();
                },
                clock,
                UUID::randomUUID);

        overtakes.set(3);
        racing.update(key("a"), "", Kind.CONFIG_MAP.newObject("default", "a").with("data", object("k", "1")), OPTIONS);
        JsonObject read = store.get(key("a")).orElseThrow();
        assertThat(read.text("data", "k")).isEqualTo("1");

        overtakes.set(1);
        assertThatThrownBy(() -> racing.update(key("a"), "", read.without("data"), OPTIONS))
                .hasMessageContaining("has been modified");
    }

    @Test
    void a_trial_on_a_copy_and_an_equal_update_change_nothing() {
        JsonObject stored = create("a");
        long revision = store.revision();
        api.onCopy().delete(key("a"), DeleteOptions.BACKGROUND);
        api.update(key("a"), "", stored, OPTIONS);
        assertThat(store.revision()).isEqualTo(revision);
    }

    @Test
    void a_list_and_the_events_after_it_always_give_the_current_selection() {
        var selection = new Selection(
                Kind.CONFIG_MAP,
                "default",
                LabelSelector.parse("n in (0,1)"),
                FieldSelector.parse(Kind.CONFIG_MAP, ""));
        var random = new Random(1);
        Runnable change = () -> {
            var key = new ObjectKey(
                    Kind.CONFIG_MAP, random.nextBoolean() ? "default" : "default-2", "m" + random.nextInt(20));
            if (random.nextInt(4) == 0) {
                store.get(key).ifPresent(object -> writes.delete(key, Metadata.uid(object)));
            } else {
                writes.upsert(Metadata.with(
                        Kind.CONFIG_MAP.newObject(key.namespace(), key.name()),
                        "labels",
                        object("n", "" + random.nextInt(3))));
            }
        };
        for (int round = 0; round < 100; round++) {
            Map<String, JsonObject> mirror = new TreeMap<>();
            Selection.Page page = null;
            do {
                page = selection.list(store.cache(), 0, 2, page == null ? "" : page.next());
                page.items()
                        .forEach(item -> assertThat(mirror.put(Metadata.name(item), item))
                                .isNull());
                change.run();
                change.run();
            } while (!page.next().isEmpty());
            store.cache().changesAfter(page.revision()).stream()
                    .flatMap(one -> selection.event(one).stream())
                    .forEach(event -> {
                        assertThat(mirror.remove(Metadata.name(event.object())) == null)
                                .isEqualTo(event.type().equals("ADDED"));
                        if (!event.type().equals("DELETED")) {
                            mirror.put(Metadata.name(event.object()), event.object());
                        }
                    });
            assertThat(mirror.values())
                    .containsExactlyElementsOf(
                            selection.list(store.cache(), 0, 0, "").items());
        }
    }

    @Test
    void a_workload_cannot_leave_its_pods_behind() {
        ObjectKey key = ObjectKey.of(writes.upsert(Kind.STATEFUL_SET.newObject("default", "db")));
        assertThatThrownBy(() -> delete(key, DeleteOptions.Propagation.ORPHAN)).hasMessageContaining("cannot outlive");
        assertThat(store.get(key).filter(object -> !Metadata.isTerminating(object)))
                .isPresent();
    }

    @Test
    void a_write_is_judged_by_the_current_state_even_if_the_view_lags() {
        List<Runnable> unseen = new ArrayList<>();
        var lagging = new CachedStore() {
            @Override
            public void sync() {
                unseen.forEach(Runnable::run);
                unseen.clear();
            }

            @Override
            public JsonObject put(JsonObject object, long version) {
                sync();
                requireVersion(ObjectKey.of(object), version);
                cache().apply(revision() + 1, ObjectKey.of(object), Optional.of(object), 0);
                return get(ObjectKey.of(object)).orElseThrow();
            }

            @Override
            public void remove(ObjectKey key, long version) {
                throw new UnsupportedOperationException();
            }

            @Override
            public boolean isWritable() {
                return true;
            }
        };
        Consumer<JsonObject> elsewhere = object -> unseen.add(
                () -> lagging.cache().apply(lagging.revision() + 1, ObjectKey.of(object), Optional.of(object), 0));
        var behind = new ObjectApi(lagging, WritePolicy.NONE, clock, UUID::randomUUID);
        JsonObject body = Kind.CONFIG_MAP.newObject("default", "a").with("data", object("k", "1"));

        elsewhere.accept(store.get(ObjectKey.ofNamespace("default")).orElseThrow());
        JsonObject created = behind.create(Kind.CONFIG_MAP, "default", body, OPTIONS);
        elsewhere.accept(created.with("data", object("k", "2")));
        behind.update(key("a"), "", body, OPTIONS);
        lagging.sync();
        assertThat(lagging.get(key("a")).orElseThrow().text("data", "k")).isEqualTo("1");
    }
}
