package network.mycelium.ipfs.store;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import network.mycelium.ipfs.core.Block;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.storage.Blocks;

/// What a store must keep, told by sets: the trees that are pinned, and what is held.
final class StoreModel {
    private static final int DAGS = 40;

    /// By the number of the tree.
    final Map<Integer, Pin> pins = new TreeMap<>();
    /// The tree that was being pinned or unpinned; -1 if none.
    int unsure = -1;

    private final Map<Hold, Set<Block>> holds = new HashMap<>();

    static Cid root(int dag) {
        return Dags.of(dag).getLast().cid();
    }

    void step(BlockStore store, Random random) throws IOException {
        int dag = random.nextInt(DAGS);
        List<Block> blocks = Dags.of(dag);
        switch (random.nextInt(9)) {
            case 0, 1, 2 -> {
                boolean recursive = (pins.containsKey(dag) && pins.get(dag).recursive()) || random.nextInt(4) > 0;
                var pin = new Pin(root(dag), "name " + random.nextInt(5), recursive);
                unsure = dag;
                store.pins().add(pin.root(), pin.name(), recursive, Dags.source(blocks));
                pins.put(dag, pin);
                unsure = -1;
            }
            case 3, 4 -> {
                unsure = dag;
                assertThat(store.pins().remove(root(dag))).isEqualTo(pins.remove(dag) != null);
                unsure = -1;
            }
            case 5 -> {
                Hold hold = store.hold();
                holds.put(hold, new HashSet<>());
                for (Block block : blocks.subList(0, 1 + random.nextInt(blocks.size()))) {
                    hold.put(block);
                    holds.get(hold).add(block);
                }
            }
            case 6 -> {
                if (!holds.isEmpty()) {
                    Hold hold = holds.keySet().iterator().next();
                    hold.close();
                    holds.remove(hold);
                }
            }
            case 7 -> {
                if (random.nextBoolean()) {
                    store.sync();
                } else {
                    store.remove(Dags.leaf(1_000_000).cid());
                }
            }
            default -> {
                store.collect();
                check(store, "after a collection");
            }
        }
    }

    /// All that was held is not, as after a restart.
    void stopped() {
        holds.clear();
    }

    private static void add(Pin pin, List<Block> dag, Set<Block> kept) {
        kept.addAll(pin.recursive() ? dag : List.of(dag.getLast()));
    }

    /// What was being pinned or unpinned is taken as it is found.
    void settle(BlockStore store) {
        if (unsure >= 0) {
            int dag = unsure;
            store.pins().of(root(dag)).ifPresentOrElse(pin -> pins.put(dag, pin), () -> pins.remove(dag));
            unsure = -1;
        }
    }

    void check(BlockStore store, String where) {
        Set<Pin> listed = new HashSet<>();
        store.pins().forEach(listed::add);
        assertThat(listed).as(where).isEqualTo(new HashSet<>(pins.values()));
        Set<Block> kept = new HashSet<>();
        pins.forEach((dag, pin) -> add(pin, Dags.of(dag), kept));
        for (int dag = 0; dag < DAGS; dag++) {
            for (Block block : Dags.of(dag)) {
                assertThat(store.pins().isKept(block.cid()))
                        .as("%s: whether %s of tree %d is kept", where, block.cid(), dag)
                        .isEqualTo(kept.contains(block));
            }
        }
        holds.values().forEach(kept::addAll);
        for (Block block : kept) {
            assertThat(store.get(block.cid())).as("%s: %s", where, block.cid()).hasValue(block);
        }
    }

    /// Checks also that nothing else is there.
    void checkAll(BlockStore store, Blocks blocks, String where) throws IOException {
        store.collect();
        check(store, where);
        Set<Block> kept = new HashSet<>();
        pins.forEach((dag, pin) -> add(pin, Dags.of(dag), kept));
        holds.values().forEach(kept::addAll);
        assertThat(blocks.count()).as(where + ": blocks").isEqualTo(kept.size());
    }
}
