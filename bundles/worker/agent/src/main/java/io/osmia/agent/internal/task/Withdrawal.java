package io.osmia.agent.internal.task;

/** Why a task that counts as RUNNING must get no traffic (rule 6.14.11). */
enum Withdrawal {

    SHUTDOWN("its machine shuts down"),
    REBOOTED("its machine has rebooted"),
    GONE("its processes are gone");

    final String text;

    Withdrawal(String text) {
        this.text = text;
    }
}
