package io.osmia.itests.harness;

import java.io.IOException;
import java.lang.annotation.Annotation;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.io.TempDir;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.opentest4j.TestAbortedException;

/**
 * For a class whose cases, also nested ones, share the cluster of its {@code @BeforeAll} methods. After a failed case the next one
 * gets a new cluster: the {@code @AfterAll} and {@code @BeforeAll} methods run again, with an empty static {@code @TempDir}.
 */
public final class SharedCluster implements BeforeAllCallback, AfterEachCallback {

    private static final ExtensionContext.Namespace STORE = ExtensionContext.Namespace.create(SharedCluster.class);

    @Override
    public void beforeAll(ExtensionContext context) {
        // The store of a nested class inherits the value, so the outermost class stays the owner.
        context.getStore(STORE).getOrComputeIfAbsent("owner", _ -> new Owner(context));
    }

    @Override
    public void afterEach(ExtensionContext context) throws IOException, IllegalAccessException {
        if (context.getExecutionException().filter(thrown -> !(thrown instanceof TestAbortedException)).isPresent()) {
            context.getStore(STORE).get("owner", Owner.class).replaceCluster();
        }
    }

    /** The class that starts and stops the cluster. */
    private static final class Owner {

        private final ExtensionContext context;
        private final Map<Field, Path> firstFolders = new HashMap<>();
        private int replacements;

        Owner(ExtensionContext context) {
            this.context = context;
        }

        void replaceCluster() throws IOException, IllegalAccessException {
            try {
                invoke(AfterAll.class, HierarchyTraversalMode.BOTTOM_UP);
            } finally {
                replaceFolders();
                invoke(BeforeAll.class, HierarchyTraversalMode.TOP_DOWN);
            }
        }

        /** New folders are inside the first ones, which JUnit deletes. Their names are short for the sake of unix sockets. */
        private void replaceFolders() throws IOException, IllegalAccessException {
            String name = Integer.toString(++replacements);
            for (Field field : AnnotationSupport.findAnnotatedFields(context.getRequiredTestClass(), TempDir.class,
                    each -> Modifier.isStatic(each.getModifiers()))) {
                field.setAccessible(true);
                firstFolders.putIfAbsent(field, (Path) field.get(null));
                field.set(null, Files.createDirectory(firstFolders.get(field).resolve(name)));
            }
        }

        private void invoke(Class<? extends Annotation> annotation, HierarchyTraversalMode order) {
            for (Method method : AnnotationSupport.findAnnotatedMethods(context.getRequiredTestClass(), annotation,
                    order)) {
                context.getExecutableInvoker().invoke(method, context.getTestInstance().orElse(null));
            }
        }
    }
}
