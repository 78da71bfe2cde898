package io.osmia.importer;

import com.google.protobuf.Message;
import java.util.Map;
import java.util.function.Function;

/**
 * One call of the Control service. It is made twice, in the trial and in the cluster, and objects get other ids each time.
 *
 * @param swarmId the id that the object has in the swarm
 * @param request builds the request from the ids that the earlier objects got, by their ids in the swarm
 */
record ImportStep(String swarmId, Function<Map<String, String>, Message> request) {}
