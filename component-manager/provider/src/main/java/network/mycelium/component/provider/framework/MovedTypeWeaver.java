package network.mycelium.component.provider.framework;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.util.concurrent.atomic.AtomicBoolean;
import org.osgi.framework.Bundle;
import org.osgi.framework.BundleContext;
import org.osgi.framework.BundleEvent;
import org.osgi.framework.SynchronousBundleListener;
import org.osgi.framework.Version;
import org.osgi.framework.hooks.weaving.WeavingException;
import org.osgi.framework.hooks.weaving.WeavingHook;
import org.osgi.framework.hooks.weaving.WovenClass;
import org.osgi.framework.namespace.PackageNamespace;
import org.osgi.framework.wiring.BundleWire;
import org.osgi.framework.wiring.BundleWiring;

/// Links bundles that were built against `network.mycelium.identity` 1.0. Its enum `Member.Access` has moved, and Java
/// cannot keep a method that differs only in its return type. So their classes get the new name as they are loaded.
/// Thread-safe.
final class MovedTypeWeaver implements WeavingHook, SynchronousBundleListener {
    private static final String OLD_PACKAGE = "network.mycelium.identity";
    private static final String OLD_NAME = "network/mycelium/identity/Member$Access";
    private static final String NEW_PACKAGE = "network.mycelium.node.command";
    private static final String NEW_NAME = "network/mycelium/node/command/Access";

    private final BundleContext context;
    private final AtomicBoolean registered = new AtomicBoolean();

    private MovedTypeWeaver(BundleContext context) {
        this.context = context;
    }

    /// A weaving hook slows all class loading, so it is registered only when the first such bundle is resolved.
    static void watch(BundleContext context) {
        var weaver = new MovedTypeWeaver(context);
        context.addBundleListener(weaver);
        for (Bundle bundle : context.getBundles()) {
            weaver.registerIfNeeded(bundle);
        }
    }

    @Override
    public void bundleChanged(BundleEvent event) {
        if (event.getType() == BundleEvent.RESOLVED) {
            registerIfNeeded(event.getBundle());
        }
    }

    private void registerIfNeeded(Bundle bundle) {
        if (isOld(bundle.adapt(BundleWiring.class)) && registered.compareAndSet(false, true)) {
            context.registerService(WeavingHook.class, this, null);
        }
    }

    private static boolean isOld(BundleWiring wiring) {
        var wires = wiring == null ? null : wiring.getRequiredWires(PackageNamespace.PACKAGE_NAMESPACE);
        if (wires == null) {
            return false;
        }
        for (BundleWire wire : wires) {
            var attributes = wire.getCapability().getAttributes();
            if (OLD_PACKAGE.equals(attributes.get(PackageNamespace.PACKAGE_NAMESPACE))) {
                return attributes.get(PackageNamespace.CAPABILITY_VERSION_ATTRIBUTE) instanceof Version version
                        && version.getMajor() == 1;
            }
        }
        return false;
    }

    @Override
    public void weave(WovenClass type) {
        if (!isOld(type.getBundleWiring())) {
            return;
        }
        try {
            byte[] renamed = renamed(type.getBytes());
            if (renamed.length != type.getBytes().length) {
                type.setBytes(renamed);
                type.getDynamicImports().add(NEW_PACKAGE);
            }
        } catch (IOException e) {
            // The framework stops calling a hook that throws anything else.
            throw new WeavingException("Invalid class file " + type.getClassName() + ": " + e, e);
        }
    }

    /// Names of types occur only in the constant pool (JVMS 4.4), and nothing refers to a position in the file.
    static byte[] renamed(byte[] classFile) throws IOException {
        var in = new DataInputStream(new ByteArrayInputStream(classFile));
        var bytes = new ByteArrayOutputStream(classFile.length);
        var out = new DataOutputStream(bytes);
        out.writeLong(in.readLong());
        int count = in.readUnsignedShort();
        out.writeShort(count);
        int index = 1;
        while (index < count) {
            int tag = in.readUnsignedByte();
            out.writeByte(tag);
            switch (tag) {
                case 1 -> out.writeUTF(in.readUTF().replace(OLD_NAME, NEW_NAME));
                case 7, 8, 16, 19, 20 -> out.writeShort(in.readShort());
                case 15 -> out.write(in.readNBytes(3));
                case 3, 4, 9, 10, 11, 12, 17, 18 -> out.writeInt(in.readInt());
                case 5, 6 -> out.writeLong(in.readLong());
                default -> throw new IOException("unknown constant of tag " + tag);
            }
            // A long or a double takes two entries.
            index += tag == 5 || tag == 6 ? 2 : 1;
        }
        in.transferTo(out);
        return bytes.toByteArray();
    }
}
