package network.mycelium.capsules.wasm.engine;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.LocalDateTime;
import java.util.Arrays;
import java.util.Map;
import java.util.Set;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import network.mycelium.capsules.wasm.rewrite.InvalidModuleException;
import network.mycelium.capsules.wasm.rewrite.ModuleRewriter;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassVisitor;
import org.objectweb.asm.ClassWriter;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import run.endive.compiler.InterpreterFallback;
import run.endive.compiler.internal.ByteClassCollector;
import run.endive.compiler.internal.Compiler;
import run.endive.compiler.internal.CompilerResult;
import run.endive.wasm.Parser;

/// Turns a module into the archive that [CompiledModule] loads: JVM classes, and the module without the code that
/// the classes replace. A worker thus never holds the parsed code, which takes a hundred times the module's size.
final class ModuleCompiler {
    /// Small classes let a worker load and verify only the functions that a program calls.
    private static final int FUNCTIONS_PER_CLASS = 16;

    private static final String HELPERS = CompiledModule.MACHINE.replace('.', '/') + "Shaded";
    private static final Set<String> INTRINSICS = Set.of(
            "readGlobal",
            "writeGlobal",
            "memoryReadByte",
            "memoryReadShort",
            "memoryReadInt",
            "memoryReadLong",
            "memoryReadFloat",
            "memoryReadDouble",
            "memoryWriteByte",
            "memoryWriteShort",
            "memoryWriteInt",
            "memoryWriteLong",
            "memoryWriteFloat",
            "memoryWriteDouble");

    private ModuleCompiler() {}

    static byte[] compile(byte[] module) throws InvalidModuleException, IOException {
        CompilerResult result = Compiler.builder(Parser.parse(ModuleRewriter.rewrite(module, _ -> true)))
                .withClassName(CompiledModule.MACHINE)
                .withMaxFunctionsPerClass(FUNCTIONS_PER_CLASS)
                .withInterpreterFallback(InterpreterFallback.SILENT)
                .withClassCollectorFactory(ByteClassCollector::new)
                .build()
                .compile();
        var archive = new ByteArrayOutputStream();
        try (var zip = new ZipOutputStream(archive)) {
            zip.setLevel(Deflater.BEST_SPEED);
            for (Map.Entry<String, byte[]> compiled :
                    result.collector().classBytes().entrySet()) {
                zip.putNextEntry(entry(compiled.getKey().replace('/', '.')));
                zip.write(link(compiled.getValue()));
            }
            // The last entry, so that a truncated archive lacks it.
            zip.putNextEntry(entry(CompiledModule.MODULE));
            zip.write(ModuleRewriter.rewrite(module, result.interpretedFunctions()::contains));
        }
        return archive.toByteArray();
    }

    /// The current time would need the time zones, which the sandbox cannot read.
    private static ZipEntry entry(String name) {
        var entry = new ZipEntry(name);
        entry.setTimeLocal(LocalDateTime.of(2000, 1, 1, 0, 0));
        return entry;
    }

    private static byte[] link(byte[] compiled) {
        var writer = new ClassWriter(0);
        var linker = new ClassVisitor(Opcodes.ASM9, writer) {
            @Override
            public MethodVisitor visitMethod(int access, String name, String type, String generic, String[] thrown) {
                return new CallLinker(super.visitMethod(access, name, type, generic, thrown));
            }
        };
        new ClassReader(compiled).accept(linker, 0);
        return writer.toByteArray();
    }

    /// Redirects calls to [Intrinsics], and drops the checks for interruption: the node kills a worker instead.
    private static final class CallLinker extends MethodVisitor {
        CallLinker(MethodVisitor next) {
            super(Opcodes.ASM9, next);
        }

        @Override
        public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
            if (owner.equals(HELPERS) && name.equals("checkInterruption")) {
                super.visitInsn(Opcodes.NOP);
            } else if (owner.equals(HELPERS) && INTRINSICS.contains(name)) {
                // The last argument is the instance or the memory.
                Type[] arguments = Type.getArgumentTypes(descriptor);
                String shorter = Type.getMethodDescriptor(
                        Type.getReturnType(descriptor), Arrays.copyOf(arguments, arguments.length - 1));
                super.visitInsn(Opcodes.POP);
                super.visitMethodInsn(opcode, Type.getInternalName(Intrinsics.class), name, shorter, false);
            } else {
                super.visitMethodInsn(opcode, owner, name, descriptor, isInterface);
            }
        }
    }
}
