package network.mycelium.node.provider.settings;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mycelium.files.AtomicFiles;
import network.mycelium.node.provider.compat.SettingsMigration;
import network.mycelium.node.text.TextFile;

/// The files `PID.conf` of a node's `config/`. Callers see to it that one of them changes a file at a time.
final class SettingsFolder {
    private static final Logger LOG = System.getLogger(SettingsFolder.class.getName());
    static final int MAX_FILES = 1_000;
    static final int MAX_FILE_BYTES = 1 << 18;
    private static final String SUFFIX = ".conf";
    private static final Pattern PID = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_.~-]{0,199}");

    private final Path folder;

    SettingsFolder(Path folder) {
        this.folder = folder;
    }

    /// What tells that a file has changed, by file name.
    Map<String, String> stamps() throws IOException {
        Map<String, String> stamps = new TreeMap<>();
        for (Path file : files(SUFFIX, KarafFile.SUFFIX)) {
            try {
                var seen = Files.readAttributes(file, BasicFileAttributes.class);
                stamps.put(
                        file.getFileName().toString(),
                        seen.lastModifiedTime() + " " + seen.size() + " " + seen.fileKey());
            } catch (NoSuchFileException e) {
                LOG.log(Level.DEBUG, "deleted since the directory was listed: {0}", file);
            }
        }
        return stamps;
    }

    private List<Path> files(String... suffixes) throws IOException {
        List<Path> files = new ArrayList<>();
        try (DirectoryStream<Path> found = Files.newDirectoryStream(
                folder,
                file -> Stream.of(suffixes).anyMatch(file.getFileName().toString()::endsWith)
                        && !file.getFileName().toString().startsWith("."))) {
            found.forEach(files::add);
        } catch (NoSuchFileException e) {
            return List.of();
        }
        files.sort(null);
        return files;
    }

    /// All files that can be read, by pid.
    ///
    /// @param problems where those that cannot are told
    Map<String, SettingsFile> read(List<SettingProblem> problems) {
        Map<String, SettingsFile> read = new TreeMap<>();
        try {
            migrate(problems);
            read(read, problems);
        } catch (IOException | UncheckedIOException e) {
            problems.add(new SettingProblem("", "config/", 0, "it cannot be read: " + e, false));
        }
        return read;
    }

    private void read(Map<String, SettingsFile> read, List<SettingProblem> problems) throws IOException {
        List<Path> files = files(SUFFIX);
        for (Path file : files.subList(0, Math.min(files.size(), MAX_FILES))) {
            String pid = pid(file);
            if (!isPid(pid)) {
                problems.add(whole(pid, "its name is no pid; it must be PID.conf, as network.mycelium.libp2p.conf"));
                continue;
            }
            try (InputStream in = Files.newInputStream(file)) {
                byte[] content = in.readNBytes(MAX_FILE_BYTES + 1);
                if (content.length > MAX_FILE_BYTES) {
                    problems.add(whole(pid, "it is longer than the " + MAX_FILE_BYTES + " bytes that it may have"));
                } else {
                    read.put(pid, SettingsFile.parse(content));
                }
            } catch (NoSuchFileException e) {
                LOG.log(Level.DEBUG, "deleted since the directory was listed: {0}", file);
            } catch (IOException e) {
                problems.add(whole(pid, "it cannot be read: " + e));
            }
        }
        if (files.size() > MAX_FILES) {
            problems.add(whole(
                    pid(files.get(MAX_FILES)),
                    "this file and those after it are ignored, as there are more than " + MAX_FILES));
        }
    }

    /// A directory that cannot be searched does not keep the current files from being read.
    private void migrate(List<SettingProblem> problems) {
        try {
            for (var failure : new SettingsMigration(this::addMissing, MAX_FILES, MAX_FILE_BYTES).run(folder)) {
                String problem =
                        "it is of format 1 and cannot be converted (%s); write its settings as key = value into %s and remove it"
                                .formatted(failure.reason(), name(failure.pid()));
                problems.add(new SettingProblem(failure.pid(), "config/" + failure.file(), 0, problem, false));
            }
        } catch (IOException | UncheckedIOException e) {
            problems.add(new SettingProblem("", "config/", 0, "it cannot be searched for old files: " + e, false));
        }
    }

    private void addMissing(String pid, Map<String, String> settings) throws IOException {
        edit(pid, present -> {
            SettingsFile merged = present;
            for (var setting : settings.entrySet()) {
                if (present.entries().stream().noneMatch(entry -> entry.key().equalsIgnoreCase(setting.getKey()))) {
                    merged = merged.with(setting.getKey(), setting.getValue());
                }
            }
            return merged;
        });
    }

    private static String pid(Path file) {
        String name = file.getFileName().toString();
        return name.substring(0, name.length() - SUFFIX.length());
    }

    private static SettingProblem whole(String pid, String problem) {
        return new SettingProblem(pid, name(pid), 0, problem, false);
    }

    static boolean isPid(String text) {
        return PID.matcher(text).matches();
    }

    /// How people find the file of a pid.
    static String name(String pid) {
        return "config/" + pid + SUFFIX;
    }

    /// Changes a file, or makes it, whole and readable by its owner alone: it may hold secrets.
    ///
    /// @throws IllegalArgumentException if the pid is none, or the change is wrong: then nothing is written
    /// @throws IOException if it cannot be written; then it is as it was
    void edit(String pid, UnaryOperator<SettingsFile> change) throws IOException {
        if (!isPid(pid)) {
            throw new IllegalArgumentException(
                    "'" + pid + "' is no pid: it takes letters, digits, dots, dashes and ~, 200 at most.");
        }
        Path file = folder.resolve(pid + SUFFIX);
        byte[] before = Files.exists(file) ? TextFile.bytes(file, MAX_FILE_BYTES) : new byte[0];
        byte[] after = change.apply(SettingsFile.parse(before)).bytes();
        if (after.length > MAX_FILE_BYTES) {
            throw new IllegalArgumentException(name(pid) + " may have " + MAX_FILE_BYTES + " bytes at most.");
        }
        try {
            AtomicFiles.createFolders(folder);
            AtomicFiles.writePrivate(file, after);
        } catch (IOException e) {
            throw new IOException(name(pid) + " cannot be written and is as it was: " + e.getMessage(), e);
        }
    }
}
