package io.osmia.itests.machines;

/** The only container engine of a machine. */
enum Engine {
    DOCKER("docker", "docker.io"),
    PODMAN("podman", "podman");

    /** The name of its program, its units and its executor. */
    final String id;
    private final String debianPackage;

    Engine(String id, String debianPackage) {
        this.id = id;
        this.debianPackage = debianPackage;
    }

    /** Lets a script of the manual install this engine. */
    String adapt(String script) {
        return script.replace(DOCKER.debianPackage, debianPackage);
    }
}
