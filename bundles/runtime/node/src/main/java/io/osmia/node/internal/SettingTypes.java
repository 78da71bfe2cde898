package io.osmia.node.internal;

import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.Enumeration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import javax.xml.parsers.ParserConfigurationException;
import javax.xml.parsers.SAXParserFactory;
import org.jspecify.annotations.Nullable;
import org.osgi.framework.Bundle;
import org.xml.sax.Attributes;
import org.xml.sax.SAXException;
import org.xml.sax.helpers.DefaultHandler;

/** Reads the settings that the components of a bundle declare in {@code OSGI-INF/metatype}. */
final class SettingTypes extends DefaultHandler {

    private static final String FOLDER = "OSGI-INF/metatype";

    private final Map<String, SortedMap<String, DeclaredSetting>> definitions = new HashMap<>();
    private final Map<String, SortedMap<String, DeclaredSetting>> byPid = new HashMap<>();
    private SortedMap<String, DeclaredSetting> current = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    private @Nullable DeclaredSetting last;
    private String pid = "";

    private SettingTypes() {}

    /**
     * The declared settings, by PID, then key.
     *
     * @throws IOException when a declaration is invalid
     */
    static Map<String, SortedMap<String, DeclaredSetting>> of(Bundle bundle) throws IOException {
        SettingTypes types = new SettingTypes();
        Enumeration<String> paths = bundle.getEntryPaths(FOLDER);
        while (paths != null && paths.hasMoreElements()) {
            String path = paths.nextElement();
            if (path.endsWith(".xml")) {
                try (InputStream in = bundle.getEntry(path).openStream()) {
                    types.read(in);
                }
            }
        }
        return types.byPid;
    }

    /** Like {@link #of(Bundle)}, for a single declaration. */
    static Map<String, SortedMap<String, DeclaredSetting>> of(InputStream description) throws IOException {
        SettingTypes types = new SettingTypes();
        types.read(description);
        return types.byPid;
    }

    private void read(InputStream description) throws IOException {
        try {
            SAXParserFactory.newInstance().newSAXParser().parse(description, this);
        } catch (SAXException e) {
            throw new IOException(e);
        } catch (ParserConfigurationException e) {
            throw new IllegalStateException("the JDK has no XML parser", e);
        }
    }

    @Override
    public void startElement(String uri, String local, String name, Attributes values) {
        switch (name.substring(name.indexOf(':') + 1)) {
            case "OCD" -> {
                current = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
                definitions.put(text(values, "id"), current);
            }
            case "AD" -> define(new DeclaredSetting(
                    text(values, "id"),
                    text(values, "type"),
                    !text(values, "cardinality").matches("0?"),
                    List.of(),
                    bound(values, "min", Long.MIN_VALUE), bound(values, "max", Long.MAX_VALUE),
                    text(values, "description"),
                    // The metatype format escapes spaces and commas.
                    text(values, "default").replaceAll("\\\\(.)", "$1")));
            case "Option" -> {
                DeclaredSetting of = last;
                if (of != null) {
                    List<String> options = new ArrayList<>(of.options());
                    options.add(text(values, "value"));
                    define(new DeclaredSetting(of.key(), of.type(), of.several(), List.copyOf(options), of.least(),
                            of.most(), of.description(), of.fallback()));
                }
            }
            case "Designate" -> pid = text(values, "pid");
            case "Object" -> byPid.put(pid, definitions.getOrDefault(text(values, "ocdref"), new TreeMap<>()));
            default -> {}
        }
    }

    private void define(DeclaredSetting attribute) {
        current.put(attribute.key(), attribute);
        last = attribute;
    }

    private static long bound(Attributes values, String name, long none) {
        return text(values, name).matches("-?\\d{1,18}") ? Long.parseLong(text(values, name)) : none;
    }

    private static String text(Attributes values, String name) {
        @Nullable String value = values.getValue(name);
        return value == null ? "" : value;
    }
}
