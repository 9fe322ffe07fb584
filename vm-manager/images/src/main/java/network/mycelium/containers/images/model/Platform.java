package network.mycelium.containers.images.model;

import java.util.Locale;

/// What an image was built for, in the words of Go: `linux/amd64`, `linux/arm/v7`.
///
/// @param variant of the architecture, empty where there is one alone
public record Platform(String os, String architecture, String variant) {
    /// That of this machine. Containers run on Linux, whatever this process runs on.
    public static Platform here() {
        return of(System.getProperty("os.arch", "").toLowerCase(Locale.ROOT));
    }

    /// That of a Linux host.
    ///
    /// @param machine its architecture, as Java, `uname` or Go names it
    public static Platform of(String machine) {
        return switch (machine) {
            case "amd64", "x86_64" -> new Platform("linux", "amd64", "");
            case "aarch64", "arm64" -> new Platform("linux", "arm64", "v8");
            case "arm" -> new Platform("linux", "arm", "v7");
            case "x86", "i386", "i686" -> new Platform("linux", "386", "");
            default -> new Platform("linux", machine, "");
        };
    }

    /// @param text two or three words with slashes between them
    public static Platform parse(String text) {
        String[] words = text.split("/", -1);
        if (words.length < 2 || words.length > 3 || words[0].isEmpty() || words[1].isEmpty()) {
            throw new IllegalArgumentException("A platform is written as linux/amd64 or linux/arm/v7, not " + text);
        }
        return new Platform(words[0], words[1], words.length == 3 ? words[2] : "");
    }

    /// Whether what was built for `other` runs on this one. A variant that is not said is any.
    public boolean runs(Platform other) {
        return os.equals(other.os)
                && architecture.equals(other.architecture)
                && (variant.isEmpty() || other.variant.isEmpty() || other.variant.compareTo(variant) <= 0);
    }

    @Override
    public String toString() {
        return os + "/" + architecture + (variant.isEmpty() ? "" : "/" + variant);
    }
}
