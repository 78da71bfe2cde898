package io.osmia.itests.architecture;

import static org.assertj.core.api.Assertions.assertThat;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * Finds classes whose static initializers depend on each other. If two threads each start with one of them, both wait
 * for ever. This is a real risk: a node starts hundreds of threads in code that is not initialized yet.
 */
class ClassInitializationTest {

    @Test
    void noTwoClassesNeedEachOtherToBeInitialized() {
        assertThat(cycles(OsmiaClasses.ALL)).isEmpty();
    }

    @Test
    void aCycleIsFound() {
        JavaClasses three = new ClassFileImporter().importClasses(First.class, Second.class, Third.class);

        assertThat(cycles(three)).containsExactly("First Second");
    }

    /** The simple names of the classes that are initialized together, one line per cycle. */
    private static Set<String> cycles(JavaClasses classes) {
        Set<String> cycles = new TreeSet<>();
        for (JavaClass type : classes) {
            Set<JavaClass> needed = reachable(type);
            if (needed.contains(type)) {
                cycles.add(needed.stream()
                        .filter(other -> reachable(other).contains(type))
                        .map(JavaClass::getSimpleName)
                        .sorted()
                        .collect(Collectors.joining(" ")));
            }
        }
        return cycles;
    }

    private static Set<JavaClass> reachable(JavaClass type) {
        Set<JavaClass> reached = new HashSet<>();
        List<JavaClass> left = new ArrayList<>(needs(type));
        while (!left.isEmpty()) {
            JavaClass next = left.removeLast();
            if (reached.add(next)) {
                left.addAll(needs(next));
            }
        }
        return reached;
    }

    /**
     * The classes that are initialized together with this one: those that its static initializer uses, and its
     * superclass.
     */
    private static Set<JavaClass> needs(JavaClass type) {
        Set<JavaClass> needs = new HashSet<>();
        type.getRawSuperclass().filter(ClassInitializationTest::isOurs).ifPresent(needs::add);
        type.getAccessesFromSelf().stream()
                .filter(access -> access.getOrigin().getName().equals("<clinit>") && !access.isDeclaredInLambda())
                .filter(ClassInitializationTest::initializes)
                .map(JavaAccess::getTargetOwner)
                // Ignores anonymous classes of enum constants, because no other code initializes them first.
                .filter(owner -> isOurs(owner) && !owner.isAnonymousClass() && !owner.equals(type))
                .forEach(needs::add);
        return needs;
    }

    private static boolean isOurs(JavaClass type) {
        return type.getPackageName().startsWith("io.osmia.");
    }

    private static boolean initializes(JavaAccess<?> access) {
        return access.getName().equals("<init>")
                || access.getTarget().resolveMember()
                        .filter(member -> member.getModifiers().contains(JavaModifier.STATIC))
                        .isPresent();
    }

    @SuppressWarnings("UnusedVariable") // the check reads the bytecode of the initializers
    private static final class First {
        static final List<String> OWN = new ArrayList<>();
        static final List<String> OTHER = Second.OWN;
    }

    @SuppressWarnings("UnusedVariable") // the check reads the bytecode of the initializers
    private static final class Second {
        static final List<String> OWN = new ArrayList<>();
        static final Runnable LATER = () -> Third.OWN.clear();
        static final List<String> OTHER = First.OWN;
    }

    private static final class Third {
        static final List<String> OWN = First.OWN;
    }
}
