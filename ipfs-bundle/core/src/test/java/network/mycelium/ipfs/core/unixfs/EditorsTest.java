package network.mycelium.ipfs.core.unixfs;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.TreeMap;
import network.mycelium.ipfs.core.Block;
import network.mycelium.ipfs.core.BlockSink;
import network.mycelium.ipfs.core.BlockSource;
import network.mycelium.ipfs.core.unixfs.UnixFs.Time;
import network.mycelium.ipfs.core.unixfs.UnixFs.Type;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.testing.Seeds;
import org.junit.jupiter.api.Test;

class EditorsTest {
    private final Map<Cid, Block> blocks = new HashMap<>();
    private final BlockSink sink = block -> blocks.put(block.cid(), block);
    private final BlockSource source = blocks::get;
    private final DirectoryEditor editor = new DirectoryEditor(source, sink);

    private static Entry file(String text) {
        return new Entry(Block.of(Multicodec.RAW, text.getBytes(UTF_8)).cid(), text.length(), text.length());
    }

    private Entry added(Map<String, Entry> entries) throws IOException {
        var builder = new DirectoryBuilder(Profile.V1_2025, sink);
        entries.forEach(builder::add);
        return builder.finish();
    }

    @Test
    void an_edited_directory_equals_an_added_one_below_and_above_the_size_of_one_block() throws IOException {
        var random = new Random(Seeds.first());
        Map<String, Entry> entries = new TreeMap<>();
        Entry directory = editor.empty(1);
        List<Type> types = new ArrayList<>();
        for (int size : new int[] {3, 900, 1_500, 1_501, 1_500, 1_200, 400, 0}) {
            Map<String, Optional<Entry>> changes = new HashMap<>();
            while (entries.size() < size) {
                String name = "x".repeat(200) + random.nextLong();
                entries.put(name, file(name));
                changes.put(name, Optional.of(file(name)));
            }
            for (String name : List.copyOf(entries.keySet()).subList(size, entries.size())) {
                entries.remove(name);
                changes.put(name, Optional.empty());
            }
            directory = editor.change(directory.cid(), changes);
            assertThat(directory).as("%d entries", size).isEqualTo(added(entries));
            types.add(new UnixFsReader(source).stat(directory.cid()).type());
        }
        assertThat(types).containsSubsequence(Type.DIRECTORY, Type.HAMT_SHARD, Type.DIRECTORY);
    }

    @Test
    void a_file_has_the_bytes_that_random_writes_put_there() throws IOException {
        var random = new Random(Seeds.first());
        for (int version = 0; version <= 1; version++) {
            Cid file = FileEditor.empty(version, sink).cid();
            byte[] expected = new byte[0];
            for (int round = 0; round < 40; round++) {
                var edit = new FileEditor(source, sink, file, version > 0, new Time(0, 0));
                if (random.nextInt(15) == 0) {
                    edit.truncate();
                    expected = new byte[0];
                }
                int offset = random.nextInt(expected.length + (round % 8 == 0 ? 1_000_000 : 1));
                byte[] data = new byte[random.nextInt(20_000)];
                random.nextBytes(data);
                edit.write(offset, new ByteArrayInputStream(data));
                file = edit.finish().cid();
                expected = Arrays.copyOf(expected, Math.max(expected.length, offset + data.length));
                System.arraycopy(data, 0, expected, offset, data.length);
                var actual = new ByteArrayOutputStream();
                new UnixFsReader(source).read(file, 0, Long.MAX_VALUE, actual);
                assertThat(Arrays.mismatch(actual.toByteArray(), expected)).isEqualTo(-1);
            }
        }
    }

    @Test
    void a_huge_gap_is_refused() throws IOException {
        var edit = new FileEditor(source, sink, FileEditor.empty(1, sink).cid(), true, new Time(0, 0));
        assertThatThrownBy(() -> edit.write(Long.MAX_VALUE, InputStream.nullInputStream()))
                .hasMessageContaining("beyond the end of the file");
    }
}
