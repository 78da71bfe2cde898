package io.osmia.itests.manual;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import org.commonmark.node.Code;
import org.commonmark.node.FencedCodeBlock;
import org.commonmark.node.Heading;
import org.commonmark.node.IndentedCodeBlock;
import org.commonmark.node.Link;
import org.commonmark.node.Node;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.text.TextContentRenderer;

/** A parsed Markdown file. */
record Page(Path file, Node document) {

    static Page read(Path file) {
        try {
            return new Page(file, Parser.builder().build().parse(Files.readString(file)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** All pages below the folder, except those in build output and hidden folders. */
    static List<Page> below(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files
                    .filter(file -> folder.relativize(file).toString()
                            .matches("((?!target/|node_modules/|\\.)[^/]+/)*[^/]+\\.md"))
                    .sorted()
                    .map(Page::read)
                    .toList();
        }
    }

    /** The destinations of all links, except those to other sites. */
    Stream<String> links() {
        return nodes(Link.class).map(Link::getDestination).filter(link -> !link.contains("://"));
    }

    /** The file that a link of this page leads to. */
    Path target(String link) {
        String path = link.replaceFirst("#.*", "");
        return path.isEmpty() ? file : file.resolveSibling(path).normalize();
    }

    /** The links to a missing file or heading, or to a file outside {@code root}. */
    Stream<String> deadLinks(Path root) {
        return links().filter(link -> !leadsTo(link, root)).map(link -> root.relativize(file) + ": " + link);
    }

    private boolean leadsTo(String link, Path root) {
        Path target = target(link);
        int hash = link.indexOf('#');
        return target.startsWith(root) && Files.exists(target)
                && (hash < 0 || read(target).anchors().anyMatch(link.substring(hash + 1)::equals));
    }

    /** The anchors of the headings, as GitHub forms them. */
    private Stream<String> anchors() {
        return nodes(Heading.class).map(TextContentRenderer.builder().build()::render)
                .map(text -> text.toLowerCase(Locale.ROOT).replaceAll("[^\\w -]", "").replace(' ', '-'));
    }

    Stream<String> codeSpans() {
        return nodes(Code.class).map(Code::getLiteral);
    }

    Stream<String> codeBlocks() {
        return Stream.concat(nodes(IndentedCodeBlock.class).map(IndentedCodeBlock::getLiteral),
                nodes(FencedCodeBlock.class).map(FencedCodeBlock::getLiteral));
    }

    private <T extends Node> Stream<T> nodes(Class<T> type) {
        return descendants(document).filter(type::isInstance).map(type::cast);
    }

    private static Stream<Node> descendants(Node node) {
        return Stream.concat(Stream.of(node),
                Stream.iterate(node.getFirstChild(), Objects::nonNull, Node::getNext).flatMap(Page::descendants));
    }
}
