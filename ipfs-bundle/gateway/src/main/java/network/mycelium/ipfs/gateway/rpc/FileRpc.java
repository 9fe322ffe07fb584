package network.mycelium.ipfs.gateway.rpc;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;
import network.mycelium.ipfs.content.Content;
import network.mycelium.ipfs.content.ContentPath;
import network.mycelium.ipfs.content.Item;
import network.mycelium.ipfs.content.Names;
import network.mycelium.ipfs.content.Reading;
import network.mycelium.ipfs.content.ResolvedPath;
import network.mycelium.ipfs.content.Stat;
import network.mycelium.ipfs.core.ipld.DagPb;
import network.mycelium.ipfs.core.ipld.Ipld;
import network.mycelium.ipfs.core.ipld.NameBytes;
import network.mycelium.ipfs.core.unixfs.UnixFs.Time;
import network.mycelium.ipfs.core.unixfs.UnixFs.Type;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.libp2p.multiformats.Multicodec;
import network.mycelium.support.http.HttpException;

/// `cat`, `get`, `ls`, `resolve`: reads files and directories.
record FileRpc(Content content) {
    private static final int BUFFER = 32 << 10;
    /// Go's time of nothing.
    private static final String NO_TIME = "0001-01-01T00:00:00Z";
    /// The end of the year 9999, after which Go reads no time.
    private static final long LAST_SECOND = 253_402_300_799L;

    List<Endpoint> all() {
        return List.of(
                Endpoint.of("cat", this::cat, "offset|o", "length|l", "progress|p"),
                Endpoint.of(
                        "get", this::get, "archive|a", "compress|C", "compression-level|l", "output|o", "progress|p"),
                Endpoint.of("ls", this::list, "resolve-type", "size", "stream|s", "headers|v", "long|l"),
                Endpoint.of("resolve", this::resolve, "recursive|r")
                        .without("dht-record-count|dhtrc", "dht-timeout|dhtt"));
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
            // The client expects the last name of its own argument, whatever a name in it resolves to.
            String name = call.argument().replaceFirst("(?s).*/(?=[^/])", "").replace("/", "");
            long size = stat.type() == Type.FILE ? stat.size() : stat.cumulative();
            OutputStream to = call.stream(compress ? "application/gzip" : "application/x-tar", size);
            OutputStream out = new BufferedOutputStream(compress ? zip(to, level) : to, BUFFER);
            // One compressed file is no archive, unless that is wanted.
            if (compress && stat.type() == Type.FILE && !call.options().flag("archive", false)) {
                reading.read(stat.cid(), 0, stat.size(), out);
            } else {
                reading.writeTar(
                        stat.cid(), name.matches("\\.\\.?") ? stat.cid().toString() : name, out);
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
        boolean look = call.options().flag("resolve-type", true)
                || call.options().flag("size", true)
                || call.options().flag("long", false);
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
        boolean isRaw = item.cid().codec() == Multicodec.RAW.code();
        Optional<Stat> stat = look && !isRaw ? reading.statEntry(item.cid()) : Optional.empty();
        Type type =
                stat.map(one -> one.isDirectory() ? Type.DIRECTORY : one.type()).orElse(isRaw ? Type.FILE : Type.RAW);
        String target = type == Type.SYMLINK ? reading.target(item.cid()) : "";
        long size = type == Type.SYMLINK
                ? NameBytes.encode(target).length
                : stat.map(Stat::size).orElse(isRaw ? item.cumulative() : 0L);
        return Json.of(
                "Name", item.name(),
                "Hash", call.text(item.cid()),
                "Size", size,
                "Type", type.ordinal(),
                "Target", target,
                "Mode", stat.map(FileRpc::mode).orElse(0L),
                "ModTime", stat.flatMap(Stat::modified).map(FileRpc::time).orElse(NO_TIME));
    }

    private static long mode(Stat stat) {
        long kind = stat.isDirectory() ? 1L << 31 : stat.type() == Type.SYMLINK ? 1L << 27 : 0;
        return stat.mode().isEmpty()
                ? 0
                : kind | GoFileMode.fromPosix(stat.mode().getAsInt());
    }

    private static String time(Time time) {
        long seconds = Math.clamp(time.seconds(), Instant.parse(NO_TIME).getEpochSecond(), LAST_SECOND);
        return Instant.ofEpochSecond(seconds, time.nanos()).toString();
    }

    private void resolve(Call call) throws IOException {
        if (Names.isNamed(call.argument()) && !call.options().flag("recursive", true)) {
            call.emit(
                    "Path", call.names().step(call.argument(), call.patience()).path());
            return;
        }
        try (Reading reading = content.read(call.patience())) {
            ResolvedPath place = reading.resolve(call.path(call.argument()));
            String rest = place.within().isEmpty() ? "" : "/" + String.join("/", place.within());
            call.emit("Path", "/ipfs/" + call.text(place.cid()) + rest);
        }
    }
}
