package network.mycelium.ipfs.gateway.rpc;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;
import network.mycelium.ipfs.content.Content;
import network.mycelium.ipfs.content.ContentPath;
import network.mycelium.ipfs.content.Item;
import network.mycelium.ipfs.content.Reading;
import network.mycelium.ipfs.content.ResolvedPath;
import network.mycelium.ipfs.content.Stat;
import network.mycelium.ipfs.core.ipld.DagPb;
import network.mycelium.ipfs.core.ipld.Ipld;
import network.mycelium.ipfs.core.unixfs.UnixFs.Type;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.support.http.HttpException;

/// `cat`, `get`, `ls`, `resolve`: reads files and directories.
record FileCommands(Content content) {
    private static final int BUFFER = 32 << 10;
    /// Go's time of nothing.
    private static final String NO_TIME = "0001-01-01T00:00:00Z";

    Map<String, Command> all() {
        return Map.of("cat", this::cat, "get", this::get, "ls", this::list, "resolve", this::resolve);
    }

    private record Part(Cid file, long from, long to) {}

    private void cat(Call call) throws IOException {
        long skip = call.options().number("offset").orElse(0);
        long left = call.options().number("length").orElse(Long.MAX_VALUE);
        if (skip < 0 || left < 0) {
            throw new HttpException(400, "cannot specify negative offset or length");
        }
        try (Reading reading = content.read(call.patience())) {
            List<Part> parts = new ArrayList<>();
            long length = 0;
            for (String argument : call.someArguments()) {
                Stat stat = reading.stat(reading.find(call.path(argument)));
                if (stat.isDirectory()) {
                    throw new IOException("this dag node is a directory");
                }
                if (stat.type() != Type.FILE) {
                    throw new IOException("%s is no file".formatted(argument));
                }
                long from = Math.min(skip, stat.size());
                long to = left > stat.size() - from ? stat.size() : from + left;
                parts.add(new Part(stat.cid(), from, to));
                skip -= from;
                left -= to - from;
                length += to - from;
            }
            OutputStream out = call.stream("text/plain", length);
            for (Part part : parts) {
                reading.read(part.file(), part.from(), part.to(), out);
            }
        }
    }

    private void get(Call call) throws IOException {
        ContentPath path = call.path(call.argument());
        boolean compress = call.options().flag("compress", false);
        int level = (int) call.options().number("compression-level").orElse(Deflater.DEFAULT_COMPRESSION);
        if (level != Deflater.DEFAULT_COMPRESSION && (level < 1 || level > 9)) {
            throw new HttpException(400, "compression level must be between 1 and 9");
        }
        try (Reading reading = content.read(call.patience())) {
            Stat stat = reading.stat(reading.find(path));
            String name = path.names().isEmpty()
                    ? call.argument().replaceFirst(".*/(?=.)", "")
                    : path.names().getLast();
            long size = stat.type() == Type.FILE ? stat.size() : stat.cumulative();
            OutputStream to = call.stream(compress ? "application/gzip" : "application/x-tar", size);
            OutputStream out = new BufferedOutputStream(compress ? zip(to, level) : to, BUFFER);
            // One compressed file is no archive, unless that is wanted.
            if (compress && stat.type() == Type.FILE && !call.options().flag("archive", false)) {
                reading.read(stat.cid(), 0, stat.size(), out);
            } else {
                reading.writeTar(stat.cid(), name.replace("/", ""), out);
            }
            out.flush();
            if (compress) {
                out.close();
            }
        }
    }

    private static OutputStream zip(OutputStream out, int level) throws IOException {
        return new GZIPOutputStream(out, BUFFER) {
            {
                def.setLevel(level);
            }

            @Override
            public void close() throws IOException {
                // The server completes the response.
                finish();
                def.end();
            }
        };
    }

    private void list(Call call) throws IOException {
        boolean stream = call.options().flag("stream", false);
        boolean look =
                call.options().flag("resolve-type", true) || call.options().flag("size", true);
        List<Object> objects = new ArrayList<>();
        try (Reading reading = content.read(call.patience())) {
            for (String argument : call.someArguments()) {
                Cid cid = reading.find(call.path(argument));
                List<Item> items = items(reading, cid);
                List<Object> links = new ArrayList<>();
                for (Item item : items) {
                    Ipld link = link(call, reading, item, look);
                    if (stream) {
                        call.emit("Objects", List.of(Json.of("Hash", argument, "Links", List.of(link))));
                    } else {
                        links.add(link);
                    }
                }
                objects.add(Json.of("Hash", argument, "Links", links));
            }
        }
        if (!stream) {
            call.emit("Objects", objects);
        }
    }

    /// Of a directory its entries, of a file its blocks.
    private static List<Item> items(Reading reading, Cid cid) throws IOException {
        if (cid.codec() == Multicodec.RAW.code()) {
            return List.of();
        }
        if (reading.stat(cid).isDirectory()) {
            List<Item> items = reading.list(cid).stream()
                    .sorted(Comparator.comparing(Item::name))
                    .toList();
            reading.blocks()
                    .expect(items.stream()
                            .map(Item::cid)
                            .filter(one -> one.codec() != Multicodec.RAW.code())
                            .toList());
            return items;
        }
        return DagPb.decode(reading.blocks().get(cid).data()).links().stream()
                .map(link -> new Item("", link.cid(), link.size().orElse(0)))
                .toList();
    }

    private static Ipld link(Call call, Reading reading, Item item, boolean look) throws IOException {
        long size = item.cumulative();
        int type = Type.FILE.ordinal();
        String target = "";
        if (item.cid().codec() == Multicodec.DAG_PB.code()) {
            Optional<Stat> stat = look ? Optional.of(reading.stat(item.cid())) : Optional.empty();
            size = stat.map(Stat::size).orElse(0L);
            type = stat.map(one -> one.isDirectory() ? Type.DIRECTORY : one.type())
                    .orElse(Type.RAW)
                    .ordinal();
            target = type == Type.SYMLINK.ordinal() ? reading.target(item.cid()) : "";
        }
        return Json.of(
                "Name", item.name(),
                "Hash", call.text(item.cid()),
                "Size", size,
                "Type", type,
                "Target", target,
                "Mode", 0,
                "ModTime", NO_TIME);
    }

    private void resolve(Call call) throws IOException {
        try (Reading reading = content.read(call.patience())) {
            ResolvedPath place = reading.resolve(call.path(call.argument()));
            String rest = place.within().isEmpty() ? "" : "/" + String.join("/", place.within());
            call.emit("Path", "/ipfs/" + call.text(place.cid()) + rest);
        }
    }
}
