package network.mycelium.repository.maven.resolver;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import network.mycelium.repository.RepositoryException;
import network.mycelium.repository.RepositoryException.Kind;
import org.apache.maven.settings.Activation;
import org.apache.maven.settings.Profile;
import org.apache.maven.settings.Server;
import org.apache.maven.settings.Settings;
import org.apache.maven.settings.building.DefaultSettingsBuilderFactory;
import org.apache.maven.settings.building.DefaultSettingsBuildingRequest;
import org.apache.maven.settings.building.SettingsBuildingException;
import org.apache.maven.settings.crypto.DefaultSettingsDecrypter;
import org.apache.maven.settings.crypto.DefaultSettingsDecryptionRequest;
import org.apache.maven.settings.crypto.SettingsDecryptionResult;
import org.codehaus.plexus.util.xml.Xpp3Dom;
import org.eclipse.aether.ConfigurationProperties;
import org.eclipse.aether.DefaultRepositorySystemSession;
import org.eclipse.aether.repository.Authentication;
import org.eclipse.aether.repository.Proxy;
import org.eclipse.aether.repository.RemoteRepository;
import org.eclipse.aether.repository.RepositoryPolicy;
import org.eclipse.aether.util.repository.AuthenticationBuilder;
import org.eclipse.aether.util.repository.DefaultAuthenticationSelector;
import org.eclipse.aether.util.repository.DefaultMirrorSelector;
import org.eclipse.aether.util.repository.DefaultProxySelector;
import org.sonatype.plexus.components.cipher.DefaultPlexusCipher;
import org.sonatype.plexus.components.sec.dispatcher.DefaultSecDispatcher;

/// Maven's `settings.xml`, read as Maven reads it: mirrors, servers, proxies, the repositories of active profiles, the
/// local repository and offline mode.
public final class MavenSettings {
    private static final String CENTRAL = "https://repo.maven.apache.org/maven2";

    private final Path file;
    private final Path defaultLocalRepository;
    private final Settings settings;
    private final SettingsDecryptionResult secrets;
    private final List<String> warnings = new ArrayList<>();

    /// @param file the user's settings; it need not exist
    /// @param global the settings of a Maven installation, which the user's override
    /// @param defaultLocalRepository where the settings name none
    public MavenSettings(Path file, Optional<Path> global, Path defaultLocalRepository) throws RepositoryException {
        this.file = file;
        this.defaultLocalRepository = defaultLocalRepository;
        var request = new DefaultSettingsBuildingRequest()
                .setUserSettingsFile(file.toFile())
                .setGlobalSettingsFile(global.map(Path::toFile).orElse(null))
                .setSystemProperties(System.getProperties());
        try {
            var result = new DefaultSettingsBuilderFactory().newInstance().build(request);
            result.getProblems().forEach(problem -> warnings.add(file + ": " + problem.getMessage()));
            settings = result.getEffectiveSettings();
        } catch (SettingsBuildingException e) {
            throw new RepositoryException(
                    Kind.INVALID,
                    "The Maven settings %s are not valid: %s"
                            .formatted(file, e.getProblems().getLast().getMessage()),
                    e);
        }
        var dispatcher = new DefaultSecDispatcher(
                new DefaultPlexusCipher(),
                Map.of(),
                file.resolveSibling("settings-security.xml").toString());
        secrets = new DefaultSettingsDecrypter(dispatcher).decrypt(new DefaultSettingsDecryptionRequest(settings));
        secrets.getProblems().forEach(problem -> warnings.add(file + ": " + problem.getMessage()));
        for (Profile profile : settings.getProfiles()) {
            if (!isActive(profile) && !profile.getRepositories().isEmpty() && isConditional(profile.getActivation())) {
                warnings.add("%s: the repositories of the profile %s are not used. Name it under <activeProfiles>."
                        .formatted(file, profile.getId()));
            }
        }
    }

    private static boolean isConditional(Activation activation) {
        return activation != null
                && (activation.getJdk() != null
                        || activation.getOs() != null
                        || activation.getProperty() != null
                        || activation.getFile() != null);
    }

    private boolean isActive(Profile profile) {
        return settings.getActiveProfiles().contains(profile.getId())
                || (profile.getActivation() != null && profile.getActivation().isActiveByDefault());
    }

    /// The user's settings file, if it exists.
    public Optional<Path> file() {
        return Optional.of(file).filter(Files::exists);
    }

    public Path localRepository() {
        String named = settings.getLocalRepository();
        return named == null || named.isBlank()
                ? defaultLocalRepository
                : new File(named).toPath().toAbsolutePath();
    }

    public boolean isOffline() {
        return settings.isOffline();
    }

    boolean hasProxy() {
        return settings.getActiveProxy() != null;
    }

    public List<String> warnings() {
        return List.copyOf(warnings);
    }

    /// Those of the active profiles, then Maven Central unless a profile defines `central`. Mirrors are not
    /// applied.
    List<RemoteRepository> repositories() {
        Map<String, RemoteRepository> byId = new LinkedHashMap<>();
        // As in Maven, later profiles come first.
        settings.getProfiles().reversed().stream()
                .filter(this::isActive)
                .flatMap(profile -> profile.getRepositories().stream())
                .forEach(r -> byId.putIfAbsent(
                        r.getId(),
                        new RemoteRepository.Builder(r.getId(), "default", r.getUrl())
                                .setReleasePolicy(policy(r.getReleases()))
                                .setSnapshotPolicy(policy(r.getSnapshots()))
                                .build()));
        byId.putIfAbsent(
                "central",
                new RemoteRepository.Builder("central", "default", CENTRAL)
                        .setSnapshotPolicy(new RepositoryPolicy(false, null, null))
                        .build());
        return List.copyOf(byId.values());
    }

    private static RepositoryPolicy policy(org.apache.maven.settings.RepositoryPolicy policy) {
        return policy == null
                ? new RepositoryPolicy()
                : new RepositoryPolicy(policy.isEnabled(), policy.getUpdatePolicy(), policy.getChecksumPolicy());
    }

    void applyTo(DefaultRepositorySystemSession session) {
        var mirrors = new DefaultMirrorSelector();
        settings.getMirrors()
                .forEach(m -> mirrors.add(
                        m.getId(),
                        m.getUrl(),
                        m.getLayout(),
                        false,
                        m.isBlocked(),
                        m.getMirrorOf(),
                        m.getMirrorOfLayouts()));
        var proxies = new DefaultProxySelector();
        secrets.getProxies().stream()
                .filter(org.apache.maven.settings.Proxy::isActive)
                .forEach(p -> proxies.add(
                        new Proxy(p.getProtocol(), p.getHost(), p.getPort(), login(p.getUsername(), p.getPassword())),
                        p.getNonProxyHosts()));
        var logins = new DefaultAuthenticationSelector();
        for (Server server : secrets.getServers()) {
            logins.add(server.getId(), login(server.getUsername(), server.getPassword()));
            session.setConfigProperty(ConfigurationProperties.HTTP_HEADERS + "." + server.getId(), headers(server));
        }
        session.setMirrorSelector(mirrors)
                .setProxySelector(proxies)
                .setAuthenticationSelector(logins)
                .setOffline(isOffline());
    }

    private static Authentication login(String user, String password) {
        return new AuthenticationBuilder()
                .addUsername(user)
                .addPassword(password)
                .build();
    }

    /// Servers such as GitLab take their token as an HTTP header.
    private static Map<String, String> headers(Server server) {
        Map<String, String> headers = new HashMap<>();
        Xpp3Dom list = server.getConfiguration() instanceof Xpp3Dom all ? all.getChild("httpHeaders") : null;
        for (Xpp3Dom header : list == null ? new Xpp3Dom[0] : list.getChildren("property")) {
            Xpp3Dom name = header.getChild("name");
            Xpp3Dom value = header.getChild("value");
            if (name != null && value != null) {
                headers.put(name.getValue(), Objects.toString(value.getValue(), ""));
            }
        }
        return headers;
    }
}
