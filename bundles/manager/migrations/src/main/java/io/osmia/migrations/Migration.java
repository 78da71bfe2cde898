package io.osmia.migrations;

import io.osmia.store.View;
import io.osmia.store.loop.Edit;
import java.util.List;
import java.util.function.Function;

/**
 * One conversion of stored objects. It may run again, after a crash or after a manager of the previous release has led. So it
 * leaves converted objects alone, each edit is complete in itself, and the previous release can work with the result.
 *
 * @param version the content version from which no store needs it
 * @param subject what it converts, for the log
 */
record Migration(int version, String subject, Function<View, List<Edit>> edits) {}
