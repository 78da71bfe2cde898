package io.osmia.api.executor;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;

/**
 * An image with a single file, a program that sleeps forever, for a container that holds a network namespace. It is made here and imported into the engine, because a node
 * may have no registry to pull it from.
 */
public final class PauseImage {

    /** No registry serves this name. The tag changes with the content. */
    public static final String NAME = "localhost/osmia-pause:1";

    /** The path of the program in the image. */
    public static final String PROGRAM = "/pause";

    private static final long ADDRESS = 0x400000;
    private static final short FILE_HEADER = 64;
    private static final short PROGRAM_HEADER = 56;
    private static final int TAR_BLOCK = 512;

    /** The largest page size of the architectures. */
    private static final long ALIGNMENT = 0x10000;

    /**
     * A processor architecture.
     *
     * @param number its number in ELF files
     * @param code machine code of the program, which must not depend on its address
     */
    private record Architecture(short number, byte[] code) {

        private static final Architecture X86_64 = new Architecture((short) 62, HexFormat.of().parseHex(""
                + "b822000000" // again: mov eax, 34 (pause)
                + "0f05" //             syscall
                + "ebf7")); //          jmp again

        /** Linux has no pause on this architecture: ppoll without files and without a time limit does the same. */
        private static final Architecture AARCH64 = new Architecture((short) 183, HexFormat.of().parseHex(""
                + "000080d2" // again: mov x0, 0 (no files)
                + "010080d2" //        mov x1, 0
                + "020080d2" //        mov x2, 0 (no time limit)
                + "030080d2" //        mov x3, 0 (no signal mask)
                + "280980d2" //        mov x8, 73 (ppoll)
                + "010000d4" //        svc 0
                + "faffff17")); //     b again
    }

    private PauseImage() {}

    /**
     * The image as a tar archive; empty when there is no program for the architecture.
     *
     * @param architecture as in the property {@code os.arch}
     */
    public static Optional<byte[]> archive(String architecture) {
        return switch (architecture) {
            case "amd64", "x86_64" -> Optional.of(archive(program(Architecture.X86_64)));
            case "aarch64" -> Optional.of(archive(program(Architecture.AARCH64)));
            default -> Optional.empty();
        };
    }

    /** An ELF file whose only segment is the whole file; the code begins after the headers. */
    private static byte[] program(Architecture architecture) {
        int begin = FILE_HEADER + PROGRAM_HEADER;
        int size = begin + architecture.code().length;
        ByteBuffer file = ByteBuffer.allocate(size).order(ByteOrder.LITTLE_ENDIAN);
        file.put(new byte[] {0x7f, 'E', 'L', 'F', 2, 1, 1}); // 64 bits, little-endian, version 1
        file.position(16);
        file.putShort((short) 2).putShort(architecture.number()).putInt(1); // an executable of version 1
        file.putLong(ADDRESS + begin).putLong(FILE_HEADER).putLong(0); // entry point, program headers, no sections
        file.putInt(0).putShort(FILE_HEADER).putShort(PROGRAM_HEADER).putShort((short) 1);
        file.position(FILE_HEADER);
        file.putInt(1).putInt(5).putLong(0); // a segment to load, readable and executable, from offset 0
        file.putLong(ADDRESS).putLong(ADDRESS).putLong(size).putLong(size).putLong(ALIGNMENT);
        return file.put(architecture.code()).array();
    }

    /** A tar archive with this file. Its other fields are empty, so the owner is root and the time is 1970. */
    private static byte[] archive(byte[] program) {
        int blocks = (program.length + TAR_BLOCK - 1) / TAR_BLOCK;
        ByteBuffer archive = ByteBuffer.allocate((1 + blocks + 2) * TAR_BLOCK); // two empty blocks are the end
        archive.put(PROGRAM.substring(1).getBytes(StandardCharsets.US_ASCII));
        archive.put(100, octal(0555, 7)).put(108, octal(0, 7)).put(116, octal(0, 7));
        archive.put(124, octal(program.length, 11)).put(136, octal(0, 11));
        archive.put(148, "        ".getBytes(StandardCharsets.US_ASCII)); // counts as spaces in the checksum
        archive.put(156, (byte) '0').put(257, "ustar\00000".getBytes(StandardCharsets.US_ASCII));
        int sum = 0;
        for (int i = 0; i < TAR_BLOCK; i++) {
            sum += archive.get(i);
        }
        archive.put(148, octal(sum, 6));
        return archive.put(TAR_BLOCK, program).array();
    }

    private static byte[] octal(int number, int digits) {
        return String.format(Locale.ROOT, "%0" + digits + "o\0", number).getBytes(StandardCharsets.US_ASCII);
    }
}
