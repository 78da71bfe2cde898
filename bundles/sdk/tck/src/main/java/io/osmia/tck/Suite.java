package io.osmia.tck;

/** A part of {@link ExecutorTck}. The tests are default methods, so that one class can combine all parts. */
interface Suite {

    /** The environment of the current test. */
    TestEnvironment bench();

    /** The vendor's implementation. */
    ExecutorTck tck();
}
