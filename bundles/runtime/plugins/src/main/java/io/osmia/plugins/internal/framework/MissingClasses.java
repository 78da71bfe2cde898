package io.osmia.plugins.internal.framework;

import java.io.IOException;
import java.io.InputStream;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.ClassEntry;
import java.lang.classfile.constantpool.MemberRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.osgi.framework.Bundle;

/**
 * Finds a class that a jar uses and lacks. Java loads classes at their first use, which may be weeks after the installation. Only the
 * jar's own packages count: the framework checks imported ones, and libraries refer to optional ones.
 */
final class MissingClasses {

    private static final String SUFFIX = ".class";
    private static final int LARGEST_CLASS = 4 << 20;

    private MissingClasses() {}

    /** @param bundle the jar's resolved bundle, which may get a class from an inner jar or an import */
    static Optional<String> objection(Path jar, Bundle bundle) {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            Set<String> files = zip.stream().map(ZipEntry::getName).filter(name -> name.endsWith(SUFFIX))
                    .collect(Collectors.toCollection(TreeSet::new));
            Set<String> folders = files.stream().map(MissingClasses::folder).collect(Collectors.toSet());
            folders.remove(""); // module-info does not make it a package of the jar
            for (String file : files) {
                for (String used : usedBy(zip, file)) {
                    if (!files.contains(used) && folders.contains(folder(used)) && bundle.getResource(used) == null) {
                        return Optional.of("it lacks the class " + className(used) + ", which " + className(file)
                                + " uses; build the jar again");
                    }
                }
            }
            return Optional.empty();
        } catch (IOException e) {
            return Optional.of("it cannot be read: " + e.getMessage());
        }
    }

    /** The files of the supertypes, and of the classes whose fields and methods the code uses. */
    private static List<String> usedBy(ZipFile zip, String file) throws IOException {
        try (InputStream in = zip.getInputStream(zip.getEntry(file))) {
            ClassModel model = ClassFile.of().parse(in.readNBytes(LARGEST_CLASS));
            List<ClassEntry> used = new ArrayList<>(model.interfaces());
            model.superclass().ifPresent(used::add);
            for (PoolEntry entry : model.constantPool()) {
                if (entry instanceof MemberRefEntry member) {
                    used.add(member.owner());
                }
            }
            return used.stream().map(type -> type.asInternalName() + SUFFIX).toList();
        } catch (IllegalArgumentException unreadable) {
            return List.of(); // a library may have classes for a later Java, which this one never loads
        }
    }

    private static String folder(String file) {
        return file.substring(0, file.lastIndexOf('/') + 1);
    }

    private static String className(String file) {
        return file.substring(0, file.length() - SUFFIX.length()).replace('/', '.');
    }
}
