package network.mycelium.containers.images.model;

import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/// What an image is called, complete as Docker completes it: `nginx` is `docker.io/library/nginx:latest`.
///
/// @param registry host, with a port if one was given
/// @param repository the path there
/// @param tag empty if only a digest was given
/// @param digest by which the image is pinned
public record Reference(String registry, String repository, String tag, Optional<Digest> digest) {
    /// Of repository and registry together, as Docker has it.
    public static final int MAX_NAME = 255;

    private static final String DOCKER = "docker.io";
    private static final Set<String> DOCKER_ALIASES = Set.of("index.docker.io", "registry-1.docker.io");
    private static final String OFFICIAL = "library/";
    private static final int MAX_TEXT = 512;
    private static final Pattern REGISTRY = Pattern.compile(
            "(?:[a-zA-Z0-9](?:[a-zA-Z0-9-]*[a-zA-Z0-9])?(?:\\.[a-zA-Z0-9](?:[a-zA-Z0-9-]*[a-zA-Z0-9])?)*|\\[[0-9a-fA-F:]+])(?::[0-9]{1,5})?");
    private static final Pattern PART = Pattern.compile("[a-z0-9]+(?:(?:\\.|_|__|-+)[a-z0-9]+)*");
    private static final Pattern TAG = Pattern.compile("\\w[\\w.-]{0,127}");

    public Reference {
        if (!REGISTRY.matcher(registry).matches()) {
            throw new IllegalArgumentException("Invalid registry address: " + registry);
        }
        if (registry.length() + 1 + repository.length() > MAX_NAME) {
            throw new IllegalArgumentException("An image's name has %d characters at most.".formatted(MAX_NAME));
        }
        for (String part : repository.split("/", -1)) {
            if (!PART.matcher(part).matches()) {
                throw new IllegalArgumentException(
                        "Invalid image name \"%s\": expected lowercase letters and digits, with single . _ - between them."
                                .formatted(repository));
            }
        }
        if (tag.isEmpty() && digest.isEmpty() || !tag.isEmpty() && !isTag(tag)) {
            throw new IllegalArgumentException(
                    "A tag has letters, digits, _ . and -, 128 at most, not \"%s\".".formatted(tag));
        }
    }

    /// @param text `name`, `host:port/a/b:tag`, `a/b@sha256:…`
    /// @throws IllegalArgumentException if it is none, saying why
    public static Reference parse(String text) {
        if (text.isEmpty() || text.length() > MAX_TEXT) {
            throw new IllegalArgumentException("An image is named by 1 to %d characters.".formatted(MAX_TEXT));
        }
        int at = text.indexOf('@');
        Optional<Digest> digest = at < 0 ? Optional.empty() : Optional.of(Digest.parse(text.substring(at + 1)));
        String name = at < 0 ? text : text.substring(0, at);
        int colon = name.lastIndexOf(':');
        String tag = digest.isPresent() ? "" : "latest";
        if (colon > name.lastIndexOf('/')) {
            tag = name.substring(colon + 1);
            name = name.substring(0, colon);
            if (tag.isEmpty()) {
                throw new IllegalArgumentException("After the colon of \"%s\" there should be a tag.".formatted(text));
            }
        }
        int slash = name.indexOf('/');
        String first = slash < 0 ? "" : name.substring(0, slash);
        if (!isHost(first)) {
            return new Reference(DOCKER, slash < 0 ? OFFICIAL + name : name, tag, digest);
        }
        String rest = name.substring(slash + 1);
        // The old name of the same registry.
        String registry = "index.docker.io".equals(first) ? DOCKER : first;
        return new Reference(
                registry, registry.equals(DOCKER) && rest.indexOf('/') < 0 ? OFFICIAL + rest : rest, tag, digest);
    }

    /// A registry as images name it.
    ///
    /// @param text a host, or a URL such as `https://index.docker.io/v1/`
    public static String registry(String text) {
        String host = text.strip().replaceFirst("(?i)^https?://", "").replaceFirst("/.*", "");
        return DOCKER_ALIASES.contains(host) ? DOCKER : host;
    }

    public static boolean isTag(String text) {
        return TAG.matcher(text).matches();
    }

    /// By Docker's rule: without a dot, a port or a capital letter it is a part of the path, unless it is `localhost`.
    private static boolean isHost(String first) {
        return first.contains(".")
                || first.contains(":")
                || "localhost".equals(first)
                || first.chars().anyMatch(Character::isUpperCase);
    }

    /// The same image by its content, whatever its tag comes to mean later.
    public Reference pinned(Digest to) {
        return new Reference(registry, repository, tag, Optional.of(to));
    }

    /// Another one of the same repository.
    public Reference tagged(String other) {
        return new Reference(registry, repository, other, Optional.empty());
    }

    /// As people write it: what Docker would add is left out.
    public String familiar() {
        String name = registry.equals(DOCKER)
                ? repository.startsWith(OFFICIAL) ? repository.substring(OFFICIAL.length()) : repository
                : registry + "/" + repository;
        return name
                + (tag.isEmpty() || "latest".equals(tag) ? "" : ":" + tag)
                + digest.map(value -> "@" + value).orElse("");
    }

    /// Complete; [#parse] reads it.
    @Override
    public String toString() {
        return registry + "/" + repository + (tag.isEmpty() ? "" : ":" + tag)
                + digest.map(value -> "@" + value).orElse("");
    }
}
