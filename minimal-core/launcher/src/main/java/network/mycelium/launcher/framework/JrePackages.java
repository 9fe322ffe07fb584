package network.mycelium.launcher.framework;

/// How bundles see the JRE's packages. It is what bundles that were written for Karaf expect.
final class JrePackages {
    /// Exports in addition to Felix's, whose version is 0. Without them, a bundle that imports one of these APIs
    /// with a version gets a second copy from a library, and its types clash with the JRE's.
    static final String VERSIONED = "javax.annotation.processing;version=1.0,"
            + "javax.xml.stream;javax.xml.stream.events;javax.xml.stream.util;version=1.2,"
            + "javax.transaction.xa;version=1.1;partial=true;mandatory:=partial,"
            + "javax.transaction.xa;version=1.1,"
            + "javax.transaction.xa;version=1.2,"
            + "javax.transaction.xa;version=1.3";

    /// The launcher contains these, because JAAS loads a login module through any thread's context class loader.
    static final String JAAS = "org.apache.karaf.jaas.boot;org.apache.karaf.jaas.boot.principal;version=4.4.10";

    /// The JRE's classes of these packages need no import, and win over a bundle's copy. The JRE loads `sun` and
    /// `com.sun` classes through the context class loader. `javax.sql` refers to the JRE's `javax.transaction.xa`.
    /// Events of Jdbi are classes of the flight recorder.
    static final String BOOT_DELEGATION = "jdk.jfr,jdk.jfr.*,sun.*,com.sun.*,jdk.internal.reflect,"
            + "javax.transaction.xa,javax.xml.crypto,javax.xml.crypto.*,javax.security.cert,"
            + "org.apache.karaf.jaas.boot,org.apache.karaf.jaas.boot.principal";

    private JrePackages() {}
}
