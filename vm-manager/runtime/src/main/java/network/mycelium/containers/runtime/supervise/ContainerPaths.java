package network.mycelium.containers.runtime.supervise;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.mycelium.containers.runtime.RuntimeFault;
import network.mycelium.containers.runtime.namespace.UserNamespace;
import network.mycelium.containers.runtime.oci.Config;
import network.mycelium.containers.runtime.oci.Confinement;
import network.mycelium.containers.runtime.oci.Confinement.Labels;
import network.mycelium.containers.runtime.oci.Sysctls;
import network.mycelium.containers.runtime.spec.ContainerSpec;
import network.mycelium.containers.runtime.spec.SpecFile;

/// Where one container has its files: `state` is what `supervisor.sh` describes and works in, `own` what the container
/// wrote into its root file system, `logs` its logs.
public record ContainerPaths(Path state, Path own, Path logs) {
    /// Possessive, or a long message overflows the stack.
    private static final Pattern FAULT = Pattern.compile("level=(?:error|fatal) msg=\"((?:[^\"\\\\]|\\\\.)*+)\"");

    private static final Pattern DENIED = Pattern.compile("[Oo]peration not permitted|are you root\\?");
    private static final int LAST_BYTES = 512;
    private static final String PROFILE = "apparmor";
    private static final String PROCESS_LABEL = "process-label";
    private static final String FILE_LABEL = "file-label";

    /// How a program ended.
    ///
    /// @param killed programs that wanted more memory than there was
    public record End(int code, long killed) {
        private static final int SIGNAL = 128;

        /// Empty if it ended by itself with 0.
        public String reason() {
            return code == 0 ? "" : code > SIGNAL ? "signal " + (code - SIGNAL) : "it exited with code " + code;
        }
    }

    /// Writes all that the supervisor needs.
    public void prepare(ContainerSpec spec, ContainerHost machine) throws RuntimeFault, IOException {
        Folders.secret(state);
        Optional<String> profile =
                spec.security().appArmor() ? machine.modules().loadProfile(machine.state()) : Optional.empty();
        mark(PROFILE, profile.orElse(""));
        machine.modules().selinux().assign(machine, this, spec);
        write(spec, machine);
    }

    /// Writes the rest, once its confinement is recorded.
    void write(ContainerSpec spec, ContainerHost machine) throws RuntimeFault, IOException {
        Folders.secret(own);
        Folders.secret(logs);
        // The container's root directory has this mode, which must not depend on the node's umask.
        Files.setPosixFilePermissions(
                Files.createDirectories(own.resolve("upper")), PosixFilePermissions.fromString("rwxr-xr-x"));
        Files.createDirectories(own.resolve("work"));
        Files.createDirectories(state.resolve(Config.ROOT));
        String group = machine.group(spec.id());
        Files.writeString(
                state.resolve("config.json"),
                new Config(spec, confinement()).container(machine.cgroups(), group, machine.devices()));
        link("upper", own.resolve("upper"));
        link("work", own.resolve("work"));
        link("log", logs);
        link("freezer", machine.cgroups().folder("freezer", group));
        link("memory", machine.cgroups().folder("memory", group));
        boolean isStaged = spec.security().userNamespace();
        for (int i = 0; i < spec.layers().size(); i++) {
            link(
                    Integer.toString(i),
                    isStaged
                            ? state.resolve(UserNamespace.layer(i))
                            : spec.layers().get(i));
        }
        if (isStaged) {
            UserNamespace.own(own.resolve("upper"), UserNamespace.ROOT);
            Files.createDirectories(state.resolve(UserNamespace.STAGE));
            link("root-mount", UserNamespace.ROOT_MOUNT);
        }
        if (spec.fenceFile().isPresent()) {
            link("fence", spec.fenceFile().get());
        }
        if (spec.foreignNetwork().isPresent()) {
            link("net", spec.foreignNetwork().get());
        }
        if (spec.input()) {
            Runc.run(List.of("mkfifo", "-m", "600", state.resolve("in").toString()), ContainerHost.QUICK);
        }
        Optional<List<String>> sysctls = new Sysctls(spec).command();
        if (sysctls.isPresent()) {
            Runc.run(sysctls.get(), ContainerHost.QUICK);
        }
        // Written last: a directory without it is incomplete.
        SpecFile.write(state.resolve("spec"), spec);
    }

    /// The overlay's lower directories, as links with short names, because the kernel accepts at most 4096 characters.
    public static Map<String, String> layers(ContainerSpec spec) {
        var names = new ArrayList<String>();
        for (int i = spec.layers().size() - 1; i >= 0; i--) {
            // Images may repeat a layer, and overlayfs refuses that. The highest occurrence hides the others.
            if (spec.layers().lastIndexOf(spec.layers().get(i)) == i) {
                names.add(Integer.toString(i));
            }
        }
        return Map.of("LOWER", String.join(":", names), "ID", spec.id());
    }

    /// Whether its supervisor waits for [StagedMounts]. A container that an earlier release prepared has none.
    boolean isStaged() {
        return Files.isDirectory(state.resolve(UserNamespace.STAGE));
    }

    /// The AppArmor profile with which it was prepared.
    Optional<String> profile() {
        return Optional.of(read(PROFILE)).filter(name -> !name.isEmpty());
    }

    /// The SELinux labels with which it was prepared.
    Optional<Labels> labels() {
        return Optional.of(read(FILE_LABEL))
                .filter(file -> !file.isEmpty())
                .map(file -> new Labels(read(PROCESS_LABEL), file));
    }

    void label(Labels labels) throws RuntimeFault {
        mark(PROCESS_LABEL, labels.process());
        mark(FILE_LABEL, labels.file());
    }

    public Confinement confinement() {
        return new Confinement(profile(), labels());
    }

    /// Lets a labelled container use its mounts. Each run requires it, because the node replaces files such as secrets.
    public void relabel(ContainerSpec spec, ContainerHost machine) throws RuntimeFault, IOException {
        Optional<Labels> labels = labels();
        if (labels.isPresent()) {
            new MountLabels(machine, Categories.shared(labels.get().file())).relabel(spec);
        }
    }

    /// When the log was how long.
    public Path times() {
        return state.resolve("times");
    }

    /// 0 before the program runs.
    public long pid() {
        String text = read("pid");
        return text.isEmpty() ? 0 : Long.parseLong(text);
    }

    /// @return null while it runs, and if its supervisor was killed
    public End end() {
        String[] parts = read("ended").split(" ");
        return parts.length == 2 ? new End(Integer.parseInt(parts[0]), Long.parseLong(parts[1])) : null;
    }

    /// Names the options that may help if the last lines of a failed program report EPERM; else empty.
    public String hint(End end) {
        if (end.code() == 0 || end.code() > End.SIGNAL) {
            return "";
        }
        try (var log = new RandomAccessFile(logs.resolve("log").toFile(), "r")) {
            var tail = new byte[(int) Math.min(log.length(), LAST_BYTES)];
            log.seek(log.length() - tail.length);
            log.readFully(tail);
            return DENIED.matcher(new String(tail, StandardCharsets.ISO_8859_1)).find()
                    ? " after a denied operation; it may require security.capabilities, such as CAP_NET_RAW"
                    : "";
        } catch (IOException _) {
            // It wrote nothing.
            return "";
        }
    }

    public boolean has(String mark) {
        return Files.exists(state.resolve(mark));
    }

    public void mark(String mark, String text) throws RuntimeFault {
        try {
            Files.writeString(state.resolve(mark), text);
        } catch (IOException e) {
            throw new RuntimeFault("The container's state cannot be written to " + state + ": " + e.getMessage(), e);
        }
    }

    /// What runc, or the mount before it, complained about last; empty if they did not.
    public String fault() {
        String all = read("runc.log");
        Matcher said = FAULT.matcher(all);
        String last = all.startsWith("time=") ? "" : all;
        while (said.find()) {
            last = said.group(1).replace("\\\"", "\"");
        }
        return last.lines().findFirst().orElse("");
    }

    public String read(String name) {
        try {
            return Files.readString(state.resolve(name)).strip();
        } catch (IOException e) {
            // Not written yet, or not at all: both mean that there is nothing to say.
            return "";
        }
    }

    private void link(String name, Path target) throws IOException {
        Path link = state.resolve(name);
        Files.deleteIfExists(link);
        Files.createSymbolicLink(link, target.toAbsolutePath());
    }
}
