import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassFile.ClassHierarchyResolverOption;
import java.lang.classfile.ClassFile.StackMapsOption;
import java.lang.classfile.ClassHierarchyResolver;
import java.lang.classfile.ClassModel;
import java.lang.classfile.ClassTransform;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.LocalDateTime;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/**
 * Rewrites jars in place, so that the JVM's class cache accepts their classes. Otherwise each start would load and verify
 * them again; for picocli that is a third of the running time of a command. The cache leaves out classes in the format of
 * Java 5 (picocli), which get that of Java 8, and classes of signed jars (Bouncy Castle), which lose the signature.
 */
final class CacheableJars {

    private static final int JAVA_8 = 52;

    private CacheableJars() {}

    public static void main(String[] args) throws IOException {
        for (String jar : args) {
            rewrite(Path.of(jar));
        }
    }

    private static void rewrite(Path jar) throws IOException {
        Path newer = jar.resolveSibling(jar.getFileName() + ".newer");
        try (URLClassLoader loader = new URLClassLoader(new URL[] {jar.toUri().toURL()});
                ZipFile in = new ZipFile(jar.toFile());
                ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(newer))) {
            ClassFile classFile = ClassFile.of(
                    StackMapsOption.GENERATE_STACK_MAPS,
                    ClassHierarchyResolverOption.of(ClassHierarchyResolver.ofClassLoading(loader)));
            in.stream()
                    .filter(entry -> !entry.getName().matches("META-INF/[^/]+\\.(SF|RSA|DSA|EC)"))
                    .forEach(entry -> copy(in, entry, out, classFile));
        }
        Files.move(newer, jar, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
    }

    private static void copy(ZipFile in, ZipEntry entry, ZipOutputStream out, ClassFile classFile) {
        try {
            byte[] bytes = in.getInputStream(entry).readAllBytes();
            ZipEntry copy = new ZipEntry(entry.getName());
            copy.setTimeLocal(LocalDateTime.of(2026, 1, 1, 0, 0));
            out.putNextEntry(copy);
            if (entry.getName().equals(JarFile.MANIFEST_NAME)) {
                // The other sections hold the digests of the signature: a megabyte that each start would parse.
                Manifest manifest = new Manifest(new ByteArrayInputStream(bytes));
                manifest.getEntries().clear();
                manifest.write(out);
            } else {
                out.write(entry.getName().endsWith(".class") ? newer(bytes, classFile) : bytes);
            }
            out.closeEntry();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static byte[] newer(byte[] bytes, ClassFile classFile) {
        ClassModel model = classFile.parse(bytes);
        if (model.majorVersion() >= JAVA_8) {
            return bytes;
        }
        // Transforming each method generates the stack maps that Java 8 requires.
        return classFile.transformClass(
                model,
                ClassTransform.transformingMethodBodies((code, element) -> code.with(element))
                        .andThen(ClassTransform.endHandler(builder -> builder.withVersion(JAVA_8, 0))));
    }
}
