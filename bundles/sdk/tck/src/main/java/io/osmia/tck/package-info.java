/**
 * The tests that plugins have to pass, and a scripted executor and a cluster in memory for unit tests.
 *
 * <p>To test a strategy or a constraint evaluator, extend {@link io.osmia.tck.StrategyTck} or {@link
 * io.osmia.tck.EvaluatorTck}. {@link io.osmia.tck.FakeCluster} shows where a strategy places tasks.
 *
 * <p>To test an executor, extend {@link io.osmia.tck.ExecutorTck} in the tests of its project, with {@code osmia-tck} in
 * test scope, and implement these methods:
 *
 * <ul>
 *   <li>{@link io.osmia.tck.ExecutorTck#open}: creates a new instance of the executor. All instances use the same
 *       backend, just as a replaced bundle finds the same container engine.
 *   <li>{@link io.osmia.tck.ExecutorTck#workload}: creates a workload that runs a command, with busybox's {@code sh} and
 *       programs available.
 *   <li>{@link io.osmia.tck.ExecutorTck#leftOut}: lists the features that the executor does not have, each with a reason,
 *       which is reported for the skipped tests.
 *   <li>{@link io.osmia.tck.ExecutorTck#takeBackendAway} and {@link io.osmia.tck.ExecutorTck#bringBackendBack}: end and
 *       start the engine while its workloads keep running.
 *   <li>{@link io.osmia.tck.ExecutorTck#hangBackend} and {@link io.osmia.tck.ExecutorTck#resumeBackend}: suspend and
 *       continue the engine's process.
 *   <li>Where the defaults do not fit, also {@link io.osmia.tck.ExecutorTck#many},
 *       {@link io.osmia.tck.ExecutorTck#patience}, {@link io.osmia.tck.ExecutorTck#formerHandle} and
 *       {@link io.osmia.tck.ExecutorTck#memoryBelowMinimum}.
 * </ul>
 *
 * <p>The subclass also provides the backend itself (a separate engine with its own data folder and socket, and images made
 * from busybox): start it before all tests and end it after them. Each test removes what it started, and fails if anything
 * is left.
 */
@Export
@NullMarked
@Version("1.2.0")
package io.osmia.tck;

import org.jspecify.annotations.NullMarked;
import org.osgi.annotation.bundle.Export;
import org.osgi.annotation.versioning.Version;
