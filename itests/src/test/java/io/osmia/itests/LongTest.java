package io.osmia.itests;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;

/**
 * A test that only {@code itests/long} runs. It finds conda-forge's programs in the folder {@code osmia.programs}. Outside the
 * packages {@code network} and {@code volumes}, a test with Docker or Podman also needs the tag {@code engine}: only then does
 * {@code --newest} repeat it.
 */
@Target({ElementType.TYPE, ElementType.METHOD})
@Retention(RetentionPolicy.RUNTIME)
@Tag("long")
@EnabledIfSystemProperty(named = "osmia.long", matches = "true")
public @interface LongTest {}
