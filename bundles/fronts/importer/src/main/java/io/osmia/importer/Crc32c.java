package io.osmia.importer;

import com.google.protobuf.ByteString;
import java.util.stream.IntStream;

/** CRC-32C. Unlike the JDK's class it continues from a given value, as the checksum of a log file does. */
final class Crc32c {

    private static final int POLYNOMIAL = 0x82f63b78;
    private static final int[] TABLE = IntStream.range(0, 256).map(Crc32c::ofByte).toArray();

    private Crc32c() {}

    private static int ofByte(int value) {
        int crc = value;
        for (int bit = 0; bit < Byte.SIZE; bit++) {
            crc = (crc >>> 1) ^ (-(crc & 1) & POLYNOMIAL);
        }
        return crc;
    }

    /** @param previous checksum of the preceding bytes; 0 if there are none */
    static int update(int previous, ByteString data) {
        int crc = ~previous;
        for (ByteString.ByteIterator bytes = data.iterator(); bytes.hasNext();) {
            crc = (crc >>> Byte.SIZE) ^ TABLE[(crc ^ bytes.nextByte()) & 0xff];
        }
        return ~crc;
    }
}
