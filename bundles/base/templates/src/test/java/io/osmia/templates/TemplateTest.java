package io.osmia.templates;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Expected results are those of Go's text/template. */
class TemplateTest {

    private static final Map<String, Lookup> LOOKUPS =
            Map.of("secret", name -> name.equals("pw") ? Optional.of("hunter2".getBytes(StandardCharsets.UTF_8))
                    : Optional.empty());

    private static Fields data() {
        Map<String, Object> service = new LinkedHashMap<>();
        service.put("Name", "web");
        service.put("Labels", Map.of("b", "2", "a", "1"));
        service.put("Empty", Map.of());
        return new Fields(Map.of("Service", new Fields(service)));
    }

    private static String expand(String text) throws TemplateException {
        return Template.parse(text).expand(data(), LOOKUPS);
    }

    /** The examples from the documentation of text/template that all print the same word, and similar templates. */
    @ParameterizedTest
    @ValueSource(strings = {
        "{{\"\\\"output\\\"\"}}",
        "{{`\"output\"`}}",
        "{{printf \"%q\" \"output\"}}",
        "{{\"output\" | printf \"%q\"}}",
        "{{printf \"%q\" (print \"out\" \"put\")}}",
        "{{\"put\" | printf \"%s%s\" \"out\" | printf \"%q\"}}",
        "{{\"output\" | printf \"%s\" | printf \"%q\"}}",
        "{{with \"output\"}}{{printf \"%q\" .}}{{end}}",
        "{{with $x := \"output\" | printf \"%q\"}}{{$x}}{{end}}",
        "{{with $x := \"output\"}}{{printf \"%q\" $x}}{{end}}",
        "{{with $x := \"output\"}}{{$x | printf \"%q\"}}{{end}}"
    })
    void theDocumentedExamplesPrintTheQuotedWordOutput(String text) throws Exception {
        assertThat(expand(text)).isEqualTo("\"output\"");
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '~', quoteCharacter = '^', value = {
        "plain }} text ~ plain }} text",
        "{{23 -}} < {{- 45}} ~ 23<45",
        "a{{/* a comment */}}b ~ ab",
        "a {{- /* a comment */ -}} b ~ ab",
        "{{.Service.Name}}.{{$.Service.Name}} ~ web.web",
        "{{.Service.Labels.a}}{{index .Service.Labels `b`}}[{{index .Service.Labels `none`}}] ~ 12[]",
        "{{if .Service.Empty}}T1{{else if .Service.Name}}T2{{else}}T0{{end}} ~ T2",
        "{{if and .Service.Name (eq .Service.Name `web`)}}T1{{end}} ~ T1",
        "{{if or false 0 ``}}T1{{else}}T0{{end}} ~ T0",
        "{{and false (index `` 9)}} ~ false",
        "{{range $k, $v := .Service.Labels}}{{$k}}={{$v}};{{end}} ~ a=1;b=2;",
        "{{range .Service.Labels}}{{.}}{{end}}{{range .Service.Empty}}x{{else}}none{{end}} ~ 12none",
        "{{range 3}}{{.}}{{end}} ~ 012",
        "{{$x := 1}}{{if true}}{{$x = 2}}{{$y := 3}}{{$x := 4}}{{end}}{{$x}} ~ 2",
        "{{with .Service}}{{.Name}}{{else}}none{{end}} ~ web",
        "{{(index .Service.Labels `a` | printf `%s%s` `x`) | len}} ~ 2",
        "{{eq 1 2 3 1}} {{ne `a` `b`}} {{lt 1 2}} {{le 2 2}} {{gt `b` `a`}} {{ge 1.5 2.5}} {{not 0}} ~ true true true true true false true",
        "{{print 1 2 `a` 3 true}}|{{join `, ` `a` `b` `c`}}|{{slice `abcdef` 1 3}} ~ 1 2a3 true|a, b, c|bc",
        "{{printf `%05d|%-4s|%4s|%x|%X|%.2f|%c|%t|%%|%+d` 42 `a` `b` 255 255 1.5 'z' true 7}} ~ 00042|a   |   b|ff|FF|1.50|z|true|%|+7",
        "{{printf `%d %s` `a`}}{{printf `x` 1}} ~ %!d(string=a) %!s(MISSING)x%!(EXTRA int=1)",
        "{{.Service.Labels}} {{.Service}} ~ map[a:1 b:2] {web map[a:1 b:2] map[]}",
        "{{1.50}} {{1e7}} {{0x10}} {{'a'}} {{-3}} ~ 1.5 1e+07 16 97 -3",
        "{{`\\n`}}{{\"\\u00e4\\x41\\101\"}} ~ \\näAA",
        "{{printf `%q` \"a\\tb\\x01ä\\u200b\"}} ~ \"a\\tb\\x01ä\\u200b\"",
        "{{with .Service.Empty}}a{{else with .Service.Name}}{{.}}{{else}}c{{end}} ~ web",
        "{{with 0}}a{{else with ``}}b{{else}}c{{end}} ~ c",
        "{{urlquery `a b&c=ä*/-` 1}} ~ a+b%26c%3D%C3%A4%2A%2F-1",
        "{{html `<a href=\"x\">'&`}} ~ &lt;a href=&#34;x&#34;&gt;&#39;&amp;",
        "{{js \"<a b='ä'>\\n\"}} ~ \\u003Ca b\\u003D\\'ä\\'\\u003E\\u000A",
        "{{printf `%[2]s %[1]s %s %3[1]s` `a` `b` `c`}} ~ b a b   a",
        "{{printf `%x|% X|%.1x|%.3d|%T|%g` `aä` `aä` `ab` -7 1 1.5}} ~ 61c3a4|61 C3 A4|61|-007|int|1.5",
        "{{secret `pw`}} ~ hunter2"
    })
    void expands(String text, String expected) throws Exception {
        assertThat(expand(text)).isEqualTo(expected);
        Template.parse(text).check(data(), LOOKUPS.keySet());
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '~', quoteCharacter = '^', value = {
        "a{{ ~ 2: this {{ has no closing }}",
        "{{.Service.Name} ~ 16: this character is not allowed between {{ and }}: }",
        "{{if true}}a ~ 3: this block has no closing {{end}}: if",
        "a{{end}} ~ 4: this keyword has no matching if, with or range: end",
        "{{}} ~ 3: a value is missing here",
        "{{(print 1}} ~ 3: this parenthesis is not closed",
        "{{\"a}} ~ 3: a string is not closed",
        "{{\"\\z\"}} ~ 4: this escape sequence does not exist: \\z",
        "{{\"\\xff\"}} ~ 4: this escape sequence is not a character: \\xff",
        "{{'ab'}} ~ 3: single quotes hold one character; a string needs double quotes",
        "{{.Service.Name 1}} ~ 3: only a function takes arguments: .Service",
        "{{/* a}} ~ 1: a comment is not closed",
        "{{define `a`}}{{end}} ~ 3: this keyword of Go templates is not supported: define",
        "{{99999999999999999999}} ~ 3: this is not a number of 64 bits: 99999999999999999999"
    })
    void syntaxErrorsHaveAPosition(String text, String message) {
        assertThatThrownBy(() -> Template.parse(text)).hasMessage("template, line 1, column " + message);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '~', quoteCharacter = '^', value = {
        "{{.Sevice.Name}} ~ 3: there is no such field: Sevice",
        "{{if false}}{{.Service.ID}}{{end}} ~ 15: there is no such field: ID",
        "{{with .Service}}{{.ID}}{{end}} ~ 20: there is no such field: ID",
        "{{.Service.Name.x}} ~ 3: the value before the dot has no fields: x",
        "{{hostname}} ~ 3: there is no such function: hostname",
        "{{len 1 2}} ~ 3: wrong number of arguments for this function: len",
        "{{if true}}{{$x := 1}}{{end}}{{$x}} ~ 32: this variable is not declared: $x"
    })
    void unknownNamesAreFoundInEveryBranch(String text, String message) throws Exception {
        Template template = Template.parse(text);
        assertThatThrownBy(() -> template.check(data(), Set.of()))
                .hasMessage("template, line 1, column " + message);
    }

    @Test
    void thePositionIsThatOfTheLine() {
        assertThatThrownBy(() -> expand("a\nbä{{.X}}"))
                .hasMessage("template, line 2, column 5: there is no such field: X")
                .isInstanceOfSatisfying(TemplateException.class, e -> assertThat(e.withoutText())
                        .isEqualTo("template, line 2, column 5: there is no such field"));
    }

    /** Keys of maps are known only when the template is expanded. */
    @Test
    void aMissingKeyEndsTheExpansion() throws Exception {
        Template template = Template.parse("{{.Service.Labels.c}}");
        template.check(data(), Set.of());
        assertThatThrownBy(() -> template.expand(data(), LOOKUPS))
                .hasMessage("template, line 1, column 3: there is no entry with this key: c");
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "{{secret (print (secret `pw`) `x`)}}",
        "{{slice (secret `pw`) 99}}",
        "{{lt (secret `pw`) 1}}",
        "{{range secret `pw`}}{{end}}",
        "{{(secret `pw`).x}}",
        "{{join 1 (secret `pw`)}}",
        "{{index (secret `pw`) (secret `pw`)}}"
    })
    void anErrorSaysNothingOfTheData(String text) {
        assertThatThrownBy(() -> expand(text))
                .isInstanceOf(TemplateException.class)
                .message()
                .doesNotContain("hunter2");
    }

    @ParameterizedTest
    @ValueSource(strings = {
        "{{range 999999999999}}{{end}}",
        "{{range 9999999}}{{range 9999999}}{{$x := len `aaaaaaaaaa`}}{{end}}{{end}}",
        "{{$x := `aaaaaaaaaa`}}{{range 60}}{{$x = print $x $x}}{{end}}",
        "{{range 99999}}{{printf `%999d` 1}}{{end}}",
        "{{$x := printf `%999d` 1}}{{range 9999999}}{{if eq $x $x}}{{end}}{{end}}"
    })
    void anExpansionIsBounded(String text) throws Exception {
        Template template = Template.parse(text);
        Assertions.assertTimeoutPreemptively(Duration.ofMinutes(1), () -> assertThatThrownBy(
                () -> template.expand(data(), LOOKUPS)).isInstanceOf(TemplateException.class));
    }

    static Stream<String> depthIsBounded() {
        int many = 10_000;
        return Stream.of(
                "{{" + "(".repeat(many) + "1}}",
                "{{1" + " | print".repeat(many) + "}}",
                "{{if 1}}".repeat(many),
                "{{if 1}}" + "{{else if 1}}".repeat(many) + "{{end}}");
    }

    @ParameterizedTest
    @MethodSource
    void depthIsBounded(String text) {
        assertThatThrownBy(() -> Template.parse(text)).hasMessageEndingWith("are more than 100 deep");
    }

    @Test
    void aLongChainOfFieldsIsRead() throws Exception {
        Template template = Template.parse("{{" + ".Service".repeat(10_000) + "}}");
        assertThatThrownBy(() -> template.expand(data(), LOOKUPS)).hasMessageEndingWith("no such field: Service");
    }

    @ParameterizedTest
    @ValueSource(strings = {"`%[2]s` `a`", "`%[0]s` `a`", "`%*d` 3 1", "`%1000s` `a`", "`%#x` 255", "`%U` 65",
        "`%.2g` 1.5"})
    void whatPrintfCannotFormatIsAnError(String arguments) {
        assertThatThrownBy(() -> expand("{{printf " + arguments + "}}")).hasMessageContaining("column 3: printf ");
    }

    @Test
    void aValueThatPrintfReadsManyTimesCountsAsWork() {
        assertThatThrownBy(() -> expand("{{printf `" + "%.0[1]s".repeat(5000) + "` `" + "a".repeat(50_000) + "`}}"))
                .hasMessageContaining("too many steps to evaluate");
    }
}
