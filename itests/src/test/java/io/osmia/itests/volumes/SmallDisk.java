package io.osmia.itests.volumes;

import java.io.IOException;
import java.io.UncheckedIOException;

/** A small file system around a volume of the first machine. A task that starts afterwards has its files there. */
record SmallDisk(VolumeHosts hosts, String folder) implements AutoCloseable {

    /** The volume keeps its files. Its task must not write meanwhile. */
    static SmallDisk under(VolumeHosts hosts, String volume, int mebibytes) throws IOException, InterruptedException {
        return new SmallDisk(hosts, hosts.in(1, volume,
                "cd ..; mount -t tmpfs -o size=%dM tmpfs $PWD; cp -a . $PWD; echo $PWD".formatted(mebibytes)));
    }

    void grow() throws IOException, InterruptedException {
        hosts.cluster().hosts().sh(1, "mount -o remount,size=2G " + folder);
    }

    @Override
    public void close() {
        try {
            hosts.cluster().hosts().sh(1, "umount --lazy " + folder);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
