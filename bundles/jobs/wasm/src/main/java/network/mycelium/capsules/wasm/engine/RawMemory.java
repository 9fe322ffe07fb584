package network.mycelium.capsules.wasm.engine;

import java.lang.invoke.MethodHandles;
import java.lang.reflect.Method;
import java.nio.ByteOrder;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;

/// Unchecked access to memory outside the heap, for [Intrinsics] and [LinearMemory], which check every address.
///
/// A module has thousands of loads and stores, and the JIT compiler would inline a chain of method handles for each
/// access to a `MemorySegment`. These methods are those of the JDK's internal `Unsafe`, which compile to one
/// instruction. The implementation is generated, because `javac --release` cannot refer to that class.
interface RawMemory {
    RawMemory INSTANCE = generate();

    long allocateMemory(long bytes);

    void freeMemory(long address);

    void setMemory(long address, long bytes, byte value);

    /// An array and an offset in it, or null and an address, name each side. The ranges may overlap.
    void copyMemory(Object from, long fromOffset, Object to, long toOffset, long bytes);

    long arrayBaseOffset(Class<?> arrayClass);

    byte getByte(long address);

    short getShort(long address);

    int getInt(long address);

    long getLong(long address);

    float getFloat(long address);

    double getDouble(long address);

    void putByte(long address, byte value);

    void putShort(long address, short value);

    void putInt(long address, int value);

    void putLong(long address, long value);

    void putFloat(long address, float value);

    void putDouble(long address, double value);

    private static RawMemory generate() {
        if (!ByteOrder.nativeOrder().equals(ByteOrder.LITTLE_ENDIAN)) {
            throw new IllegalStateException("Wasm jobs need a little-endian CPU.");
        }
        String self = Type.getInternalName(RawMemory.class);
        var writer = new ClassWriter(ClassWriter.COMPUTE_MAXS);
        writer.visit(Opcodes.V11, Opcodes.ACC_FINAL, self + "Access", null, "java/lang/Object", new String[] {self});
        MethodVisitor constructor = writer.visitMethod(Opcodes.ACC_PUBLIC, "<init>", "()V", null, null);
        constructor.visitVarInsn(Opcodes.ALOAD, 0);
        constructor.visitMethodInsn(Opcodes.INVOKESPECIAL, "java/lang/Object", "<init>", "()V", false);
        constructor.visitInsn(Opcodes.RETURN);
        constructor.visitMaxs(0, 0);
        for (Method method : RawMemory.class.getMethods()) {
            forward(writer, method);
        }
        try {
            Class<?> generated = MethodHandles.lookup().defineClass(writer.toByteArray());
            return (RawMemory) generated.getConstructor().newInstance();
        } catch (ReflectiveOperationException e) {
            throw new LinkageError("The worker cannot access memory outside the heap.", e);
        }
    }

    private static void forward(ClassWriter writer, Method method) {
        String unsafe = "jdk/internal/misc/Unsafe";
        String descriptor = Type.getMethodDescriptor(method);
        MethodVisitor code = writer.visitMethod(Opcodes.ACC_PUBLIC, method.getName(), descriptor, null, null);
        code.visitMethodInsn(Opcodes.INVOKESTATIC, unsafe, "getUnsafe", "()L" + unsafe + ";", false);
        int slot = 1;
        for (Type parameter : Type.getArgumentTypes(method)) {
            code.visitVarInsn(parameter.getOpcode(Opcodes.ILOAD), slot);
            slot += parameter.getSize();
        }
        code.visitMethodInsn(Opcodes.INVOKEVIRTUAL, unsafe, method.getName(), descriptor, false);
        code.visitInsn(Type.getReturnType(method).getOpcode(Opcodes.IRETURN));
        code.visitMaxs(0, 0);
    }
}
