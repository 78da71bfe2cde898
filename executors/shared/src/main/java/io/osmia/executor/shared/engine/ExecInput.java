package io.osmia.executor.shared.engine;

import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;

/** The input of a program. It is sent at once, and closing it leaves the output open. */
final class ExecInput extends OutputStream {

    private final OutputStream input;
    private final Closeable end;

    ExecInput(OutputStream input, Closeable end) {
        this.input = input;
        this.end = end;
    }

    @Override
    public void write(int value) throws IOException {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(byte[] data, int from, int length) throws IOException {
        try {
            input.write(data, from, length);
            input.flush();
        } catch (IOException e) {
            throw new IOException("the program's input is closed", e);
        }
    }

    @Override
    public void close() {
        try {
            end.close();
        } catch (IOException e) {
            // The program has ended.
        }
    }
}
