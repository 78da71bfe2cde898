package io.osmia.itests.architecture;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.library.dependencies.SliceAssignment;
import com.tngtech.archunit.library.dependencies.SliceIdentifier;
import io.osmia.volumerecords.Copy;
import io.osmia.wire.osmia.LocalData;
import org.junit.jupiter.api.Test;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

class LocalDataRulesTest {

    @Test
    void onlyTransitionsChangeACopy() {
        noClasses().that()
                .resideInAnyPackage("io.osmia.volumerecords..", "io.osmia.availability..", "io.osmia.localvolumes..")
                .and().doNotBelongToAnyOf(Copy.class)
                .should().accessClassesThat().belongToAnyOf(LocalData.Builder.class)
                .check(OsmiaClasses.ALL);
    }

    @Test
    void theClassesOfTheModuleHaveNoCycle() {
        slices().assignedFrom(new SliceAssignment() {
            @Override
            public SliceIdentifier getIdentifierOf(JavaClass type) {
                return type.getPackageName().equals(Copy.class.getPackageName())
                        ? SliceIdentifier.of(type.getName().split("[$]", 2)[0])
                        : SliceIdentifier.ignore();
            }

            @Override
            public String getDescription() {
                return "the top-level classes of data";
            }
        }).should().beFreeOfCycles().check(OsmiaClasses.ALL);
    }
}
