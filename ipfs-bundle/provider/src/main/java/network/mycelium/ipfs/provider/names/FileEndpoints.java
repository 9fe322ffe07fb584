package network.mycelium.ipfs.provider.names;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.mycelium.ipfs.content.Item;
import network.mycelium.ipfs.content.Stat;
import network.mycelium.ipfs.core.Block;
import network.mycelium.ipfs.core.ipld.Ipld;
import network.mycelium.ipfs.core.ipld.Links;
import network.mycelium.ipfs.core.unixfs.Metadata;
import network.mycelium.ipfs.core.unixfs.UnixFs.Type;
import network.mycelium.ipfs.gateway.rpc.Call;
import network.mycelium.ipfs.gateway.rpc.Command;
import network.mycelium.ipfs.gateway.rpc.Endpoint;
import network.mycelium.ipfs.gateway.rpc.Json;
import network.mycelium.ipfs.provider.names.FileService.Wait;
import network.mycelium.ipfs.replication.mfs.MfsPath;
import network.mycelium.ipfs.replication.mfs.TreeEdit.Write;
import network.mycelium.ipfs.replication.mfs.VersionStore.Workspace;
import network.mycelium.libp2p.multiformats.Cid;
import network.mycelium.support.http.HttpException;
import network.mycelium.support.http.Query;

/// Kubo's `files/*`.
record FileEndpoints(FileService files) {
    private static final String VERSION = "cid-version|cid-ver";

    /// The bit of a symlink in Go's file mode, with all permissions.
    private static final int SYMLINK_MODE = (1 << 27) | 0777;

    List<Endpoint> all() {
        return List.of(
                endpoint("ls", this::list, "long|l", "U"),
                endpoint("stat", this::stat, "format", "hash", "size", "with-local"),
                endpoint("read", this::read, "offset|o", "count|n"),
                endpoint(
                        "write",
                        this::write,
                        "offset|o",
                        "create|e",
                        "parents|p",
                        "truncate|t",
                        "count|n",
                        "raw-leaves",
                        VERSION,
                        "hash"),
                endpoint("mkdir", this::mkdir, "parents|p", VERSION, "hash"),
                endpoint("cp", this::copy, "force", "parents|p"),
                endpoint("mv", this::move),
                endpoint("rm", this::remove, "recursive|r", "force"),
                endpoint("flush", this::flush),
                endpoint("chcid", this::changeVersion, VERSION, "hash"),
                endpoint("chmod", this::chmod),
                endpoint("touch", this::touch, "mtime", "mtime-nsecs"));
    }

    private static Endpoint endpoint(String name, Command command, String... options) {
        return Endpoint.of(
                "files/" + name,
                command,
                Stream.concat(Stream.of("flush|f"), Stream.of(options)).toArray(String[]::new));
    }

    private static Wait waiting(Call call) throws HttpException {
        return new Wait(call.options().flag("flush", true), call.patience());
    }

    private static String text(Call call) throws IOException {
        return RpcValues.arguments(call, "path").getFirst();
    }

    private static String textOrRoot(Call call) throws IOException {
        return call.arguments().isEmpty() ? "/" : text(call);
    }

    /// As in Kubo, naming a hash selects version 1.
    private static int version(Call call) throws HttpException {
        Optional<String> hash = call.options().text("hash");
        if (hash.isPresent() && !hash.get().equalsIgnoreCase("sha2-256")) {
            throw new HttpException(400, "the file system names blocks by sha2-256, not by " + hash.get());
        }
        long version = call.options().number("cid-version").orElse(1);
        if (version != 0 && version != 1) {
            throw new HttpException(400, "unknown CID version: " + version);
        }
        return hash.isPresent() ? 1 : (int) version;
    }

    private void list(Call call) throws IOException {
        String path = textOrRoot(call);
        boolean isLong = call.options().flag("long", false);
        List<Ipld> entries = files.read(path, call.patience(), (reading, cid) -> {
            List<Ipld> all = new ArrayList<>();
            for (Item item : FileService.list(reading, cid, path)) {
                Optional<Stat> stat = isLong ? Optional.of(reading.stat(item.cid())) : Optional.empty();
                all.add(Json.of(
                        "Name",
                        item.name(),
                        "Type",
                        stat.filter(Stat::isDirectory).isPresent() ? 1 : 0,
                        "Size",
                        stat.map(Stat::size).orElse(0L),
                        "Hash",
                        isLong ? call.text(item.cid()) : ""));
            }
            return all;
        });
        call.emit("Entries", entries);
    }

    private void stat(Call call) throws IOException {
        boolean withLocal = call.options().flag("with-local", false);
        Ipld value = files.read(text(call), call.patience(), (reading, cid) -> {
            Stat stat = reading.stat(cid);
            List<Object> fields = new ArrayList<>(List.of(
                    "Hash", call.text(cid),
                    "Size", stat.type() == Type.SYMLINK ? reading.target(cid).getBytes(UTF_8).length : stat.size(),
                    "CumulativeSize", stat.cumulative(),
                    "Blocks", stat.links(),
                    "Type", stat.isDirectory() ? "directory" : "file"));
            int mode = stat.mode().orElse(stat.type() == Type.SYMLINK ? SYMLINK_MODE : 0);
            if (mode != 0) {
                fields.addAll(List.of("Mode", "%04o".formatted(mode)));
            }
            stat.modified()
                    .ifPresent(time -> fields.addAll(List.of("Mtime", time.seconds(), "MtimeNsecs", time.nanos())));
            if (withLocal) {
                fields.addAll(locality(cid));
            }
            return Json.of(fields.toArray());
        });
        call.emit(value);
    }

    /// As in Kubo, a block counts as often as it is linked.
    private List<Object> locality(Cid root) throws IOException {
        try (Workspace blocks = files.replica().open(Duration.ZERO)) {
            long bytes = 0;
            boolean isComplete = true;
            Deque<Cid> left = new ArrayDeque<>(List.of(root));
            while (!left.isEmpty()) {
                if (Thread.currentThread().isInterrupted()) {
                    throw new InterruptedIOException("The request was interrupted");
                }
                Cid next = left.pop();
                if (files.has(next)) {
                    Block block = blocks.get(next);
                    bytes += block.data().length;
                    Links.of(block).forEach(left::push);
                } else {
                    isComplete = false;
                }
            }
            return List.of("WithLocality", true, "Local", isComplete, "SizeLocal", bytes);
        }
    }

    private void read(Call call) throws IOException {
        files.readFile(
                text(call),
                RpcValues.natural(call, "offset").orElse(0),
                RpcValues.natural(call, "count"),
                call.patience(),
                length -> call.stream("text/plain", length));
    }

    private void write(Call call) throws IOException {
        Query options = call.options();
        var how = new Write(
                RpcValues.natural(call, "offset").orElse(0),
                options.flag("create", false),
                options.flag("parents", false),
                options.flag("truncate", false),
                version(call),
                options.text("raw-leaves").isPresent()
                        ? Optional.of(options.flag("raw-leaves", true))
                        : Optional.empty());
        files.write(
                MfsPath.parse(text(call)), RpcValues.file(call), RpcValues.natural(call, "count"), how, waiting(call));
    }

    private void mkdir(Call call) throws IOException {
        files.change(
                waiting(call),
                edit -> edit.mkdir(MfsPath.parse(text(call)), call.options().flag("parents", false), version(call)));
    }

    private void copy(Call call) throws IOException {
        List<String> paths = RpcValues.arguments(call, "source", "dest");
        files.copy(
                paths.getFirst(),
                MfsPath.parse(paths.getLast()),
                call.options().flag("parents", false),
                call.options().flag("force", false),
                waiting(call));
    }

    private void move(Call call) throws IOException {
        List<String> paths = RpcValues.arguments(call, "source", "dest");
        files.change(waiting(call), edit -> edit.move(MfsPath.parse(paths.getFirst()), MfsPath.parse(paths.getLast())));
    }

    private void remove(Call call) throws IOException {
        List<String> paths = call.someArguments();
        boolean recursive = call.options().flag("recursive", false);
        boolean force = call.options().flag("force", false);
        files.change(waiting(call), edit -> {
            for (String path : paths) {
                edit.remove(MfsPath.parse(path), recursive, force);
            }
        });
    }

    private void flush(Call call) throws IOException {
        call.emit("Cid", call.text(files.flush(MfsPath.parse(textOrRoot(call)), call.patience())));
    }

    private void changeVersion(Call call) throws IOException {
        MfsPath path = MfsPath.parse(textOrRoot(call));
        if (call.options().text("cid-version").isPresent()
                || call.options().text("hash").isPresent()) {
            files.change(waiting(call), edit -> edit.changeVersion(path, version(call)));
        }
    }

    private void chmod(Call call) throws IOException {
        List<String> given = RpcValues.arguments(call, "mode", "path");
        files.change(
                waiting(call),
                edit -> edit.describe(MfsPath.parse(given.getLast()), FileService.mode(given.getFirst())));
    }

    private void touch(Call call) throws IOException {
        Metadata time = FileService.time(
                call.options().number("mtime"),
                RpcValues.natural(call, "mtime-nsecs").orElse(0));
        files.change(waiting(call), edit -> edit.describe(MfsPath.parse(text(call)), time));
    }
}
