package network.mycelium.libp2p.core.dns;

import java.io.IOException;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Hashtable;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.naming.Context;
import javax.naming.NameNotFoundException;
import javax.naming.NamingException;
import javax.naming.directory.Attribute;
import javax.naming.directory.DirContext;
import javax.naming.directory.InitialDirContext;

/// Uses the JDK's DNS client, so that no bundle embeds one for this.
///
/// @param url `dns:` for the host's name servers
record JndiTxtRecords(String url) implements TxtRecords {
    /// JNDI would take other text for a URL, which may name another server.
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_.-]{0,252}");
    /// JNDI joins the strings of a record with spaces, and quotes those that contain one.
    private static final Pattern STRING = Pattern.compile("\"((?:[^\"\\\\]|\\\\.)*+)\"|([^ ]+)");

    // The DNS provider returns only text and deserializes nothing, and a name cannot select another provider.
    @SuppressWarnings("BanJNDI")
    @Override
    public List<String> of(String name) throws IOException {
        if (!NAME.matcher(name).matches()) {
            throw new UnknownHostException("invalid DNS name \"%s\"".formatted(name));
        }
        var environment = new Hashtable<String, String>();
        environment.put(Context.INITIAL_CONTEXT_FACTORY, "com.sun.jndi.dns.DnsContextFactory");
        environment.put(Context.PROVIDER_URL, url);
        // 1 s and then 2 s for each server.
        environment.put("com.sun.jndi.dns.timeout.retries", "2");
        // JNDI finds its provider by this loader, and a bundle's loader does not see it.
        ClassLoader before = Thread.currentThread().getContextClassLoader();
        Thread.currentThread().setContextClassLoader(ClassLoader.getSystemClassLoader());
        try {
            DirContext context = new InitialDirContext(environment);
            try {
                return texts(context.getAttributes(name, new String[] {"TXT"}).get("TXT"));
            } finally {
                context.close();
            }
        } catch (NameNotFoundException e) {
            return List.of();
        } catch (NamingException e) {
            throw new IOException(
                    "the TXT records of %s cannot be looked up: %s".formatted(name, e.getExplanation()), e);
        } finally {
            Thread.currentThread().setContextClassLoader(before);
        }
    }

    private static List<String> texts(Attribute records) throws NamingException {
        List<String> texts = new ArrayList<>();
        for (int i = 0; records != null && i < records.size(); i++) {
            texts.add(STRING.matcher(records.get(i).toString())
                    .results()
                    .map(part -> part.group(1) == null
                            ? part.group(2)
                            : part.group(1).replaceAll("\\\\(.)", "$1"))
                    .collect(Collectors.joining()));
        }
        return texts;
    }
}
