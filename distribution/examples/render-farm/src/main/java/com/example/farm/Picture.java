package com.example.farm;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Path;
import javax.imageio.ImageIO;

/** The Mandelbrot set, in strips. It stands for the storage that the machines of a real farm share. */
final class Picture {

    static final int STRIPS = 12;

    private static final int WIDTH = 900;
    private static final int ROWS = 50;
    private static final int HEIGHT = STRIPS * ROWS;
    private static final int ITERATIONS = 500;

    private final BufferedImage image = new BufferedImage(WIDTH, HEIGHT, BufferedImage.TYPE_INT_RGB);

    /** Computes the pixels of a strip, row by row. */
    static int[] render(int strip) {
        int[] pixels = new int[WIDTH * ROWS];
        for (int i = 0; i < pixels.length; i++) {
            pixels[i] = colour(3.0 * (i % WIDTH) / WIDTH - 2.1, 2.0 * (strip * ROWS + i / WIDTH) / HEIGHT - 1);
        }
        return pixels;
    }

    private static int colour(double re, double im) {
        double x = 0;
        double y = 0;
        for (int i = 0; i < ITERATIONS; i++) {
            double next = x * x - y * y + re;
            y = 2 * x * y + im;
            x = next;
            if (x * x + y * y > 4) {
                int light = Math.min(255, 8 * i);
                return light << 16 | light << 8 | 96;
            }
        }
        return 0;
    }

    synchronized void store(int strip, int[] pixels) {
        image.setRGB(0, strip * ROWS, WIDTH, ROWS, pixels, 0, WIDTH);
    }

    synchronized void write(Path file) throws IOException {
        ImageIO.write(image, "png", file.toFile());
    }
}
