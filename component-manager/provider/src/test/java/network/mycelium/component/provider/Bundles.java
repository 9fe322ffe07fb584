package network.mycelium.component.provider;

/// Test bundles with real classes. A library or api `x` exports the package `x` with the interface `x.Type`.
final class Bundles {
    private Bundles() {}

    static TestBundle library(String name, String version) {
        return library(name, version, version);
    }

    /// @param exported the version of the package, perhaps followed by directives
    static TestBundle library(String name, String version, String exported) {
        return TestBundle.named(name, version)
                .add("Export-Package", name + ";version=" + exported)
                .withInterface(name + ".Type");
    }

    static String imports(String name, String range) {
        return name + ";version=\"" + range + "\"";
    }

    static TestBundle user(String name, String version, String library, String range) {
        return TestBundle.component(name, version).add("Import-Package", imports(library, range));
    }

    static TestBundle provider(String name, String version, String api, String range) {
        return user(name, version, api, range)
                .offers(api + ".Type")
                .header("Test-Provides", api + ".Type")
                .activator(ServiceActivator.class);
    }

    static TestBundle consumer(String name, String version, String api, String range) {
        return user(name, version, api, range).needs(api + ".Type");
    }

    static TestBundle fragment(String name, String version, String host) {
        return TestBundle.named(name, version).header("Fragment-Host", host).withInterface(name + ".Type");
    }
}
