package network.mycelium.libp2p.portmap;

import java.io.IOException;
import java.lang.System.Logger.Level;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The three calls of a UPnP Internet Gateway Device that a port mapping needs.
///
/// The XML is searched as text. A parser would add entities and nesting to guard against, and many routers send XML
/// that a parser refuses.
final class Upnp implements MappingProtocol {
    static final String NAME = "upnp";

    private static final Pattern SERVICE = Pattern.compile("urn:schemas-upnp-org:service:WAN(IP|PPP)Connection:[12]");
    private static final int MAX_SERVICES = 4;
    private static final int MAX_ATTEMPTS = 5;
    private static final String CONFLICT = "718";
    private static final String SAME_PORT_REQUIRED = "724";
    private static final String ONLY_PERMANENT_LEASES = "725";
    private static final String ENVELOPE = "<?xml version=\"1.0\"?>\r\n<s:Envelope"
            + " xmlns:s=\"http://schemas.xmlsoap.org/soap/envelope/\""
            + " s:encodingStyle=\"http://schemas.xmlsoap.org/soap/encoding/\">"
            + "<s:Body><u:%1$s xmlns:u=\"%2$s\">%3$s</u:%1$s></s:Body></s:Envelope>\r\n";

    private record Service(String type, URI control) {}

    /// A SOAP fault.
    private static final class Refusal extends IOException {
        private final String code;

        Refusal(String code, String description) {
            super("refused: error %.8s %.60s"
                    .formatted(code, description)
                    .replaceAll("[^ -~]", "?")
                    .strip());
            this.code = code;
        }
    }

    private final Ssdp ssdp;
    private final GatewayHttp http;
    private final Random random = new Random();
    /// The service that created the mapping; null before that.
    private Service service;

    Upnp(Ssdp ssdp, GatewayHttp http) {
        this.ssdp = ssdp;
        this.http = http;
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public Mapping map(int port, int externalPort, Duration lifetime) throws IOException {
        if (service != null) {
            try {
                return add(externalAddress(service), port, externalPort, lifetime);
            } catch (IOException e) {
                // After a reboot, many routers use another port for control.
                System.getLogger(Upnp.class.getName()).log(Level.DEBUG, "searching for the router again", e);
            }
        }
        return add(discover(), port, externalPort, lifetime);
    }

    /// Selects the first service that has an external address. A router may also list uplinks that are down.
    private InetAddress discover() throws IOException {
        IOException failure = new IOException("the device offers no port mapping");
        for (Service offered : services()) {
            try {
                InetAddress address = externalAddress(offered);
                service = offered;
                return address;
            } catch (IOException e) {
                failure = e;
            }
        }
        throw failure;
    }

    private List<Service> services() throws IOException {
        URI location = http.resolve(URI.create("/"), ssdp.search());
        GatewayHttp.Response description = http.send("GET", location, "", "");
        if (description.status() != 200) {
            throw new IOException("refused: HTTP status " + description.status());
        }
        Optional<String> urlBase = element(description.body(), "URLBase").filter(text -> !text.isEmpty());
        URI base = urlBase.isPresent() ? http.resolve(location, urlBase.get()) : location;
        List<Service> services = new ArrayList<>();
        for (String entry : description.body().split("<service>")) {
            Optional<String> type = element(entry, "serviceType").filter(SERVICE.asMatchPredicate());
            Optional<String> control = element(entry, "controlURL");
            if (type.isPresent() && control.isPresent() && services.size() < MAX_SERVICES) {
                services.add(new Service(type.get(), http.resolve(base, control.get())));
            }
        }
        return services;
    }

    private InetAddress externalAddress(Service of) throws IOException {
        String text = element(call(of, "GetExternalIPAddress", ""), "NewExternalIPAddress")
                .orElse("");
        if (text.isEmpty() || text.equals("0.0.0.0")) {
            throw new IOException("the router reports no external address");
        }
        try {
            return Inet4Address.ofLiteral(text);
        } catch (IllegalArgumentException e) {
            throw new IOException("invalid response: the external address is not IPv4", e);
        }
    }

    private Mapping add(InetAddress address, int port, int wantedPort, Duration wantedLifetime) throws IOException {
        int externalPort = wantedPort;
        Duration lifetime = wantedLifetime;
        for (int attempt = 1; ; attempt++) {
            try {
                call(
                        service,
                        "AddPortMapping",
                        key(externalPort)
                                + argument("InternalPort", port)
                                + argument(
                                        "InternalClient", http.route().local().getHostAddress())
                                + argument("Enabled", 1)
                                + argument("PortMappingDescription", "Mycelium")
                                + argument("LeaseDuration", lifetime.toSeconds()));
                return new Mapping(new InetSocketAddress(address, externalPort), lifetime);
            } catch (Refusal e) {
                switch (attempt < MAX_ATTEMPTS ? e.code : "") {
                    case CONFLICT -> externalPort = random.nextInt(1024, 0x10000);
                    case SAME_PORT_REQUIRED -> externalPort = port;
                    case ONLY_PERMANENT_LEASES -> lifetime = Duration.ZERO;
                    default -> throw e;
                }
            }
        }
    }

    @Override
    public void unmap(int port, int externalPort) throws IOException {
        call(service, "DeletePortMapping", key(externalPort));
    }

    private static String key(int externalPort) {
        return argument("RemoteHost", "") + argument("ExternalPort", externalPort) + argument("Protocol", "TCP");
    }

    private static String argument(String name, Object value) {
        return "<New" + name + ">" + value + "</New" + name + ">";
    }

    private String call(Service to, String action, String arguments) throws IOException {
        String headers =
                "Content-Type: text/xml; charset=\"utf-8\"\r\nSOAPAction: \"" + to.type() + "#" + action + "\"\r\n";
        GatewayHttp.Response response =
                http.send("POST", to.control(), headers, ENVELOPE.formatted(action, to.type(), arguments));
        Optional<String> error = element(response.body(), "errorCode");
        if (error.isPresent()) {
            throw new Refusal(
                    error.get(), element(response.body(), "errorDescription").orElse(""));
        }
        if (response.status() != 200) {
            throw new IOException("refused: HTTP status " + response.status());
        }
        if (!response.body().contains(action + "Response")) {
            throw new IOException("invalid response to " + action);
        }
        return response.body();
    }

    /// The text of the first element of that name, which may have a prefix and attributes.
    static Optional<String> element(String xml, String name) {
        Matcher element = Pattern.compile("<(?:\\w{1,20}:)?" + name + "(?:\\s[^<>]*+)?>([^<]*+)")
                .matcher(xml);
        return element.find() ? Optional.of(element.group(1).strip().replace("&amp;", "&")) : Optional.empty();
    }
}
