package io.osmia.metric.load;

import static org.assertj.core.api.Assertions.assertThat;
import com.sun.net.httpserver.HttpServer;
import io.osmia.api.ResourceAmounts;
import io.osmia.api.scaling.MetricSource;
import io.osmia.api.scaling.Reading;
import io.osmia.api.scaling.ScaledService;
import io.osmia.tck.MetricSourceTck;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PrometheusMetricTest extends MetricSourceTck {

    private static final Duration PATIENT = Duration.ofMinutes(1);
    private static final String QUERY = "sum(queue{name=~\"a+&b\"})";
    private static final String VECTOR = "{'status':'success','data':{'resultType':'vector','result':[%s]}}";

    private final HttpServer server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    private volatile String answer = VECTOR.formatted("{'metric':{},'value':[1.5,'42.5']}");
    private volatile String asked = "";

    PrometheusMetricTest() throws IOException {
        server.createContext("/api/v1/query", exchange -> {
            try (exchange) {
                asked = URLDecoder.decode(new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8),
                        StandardCharsets.UTF_8);
                exchange.sendResponseHeaders(200, 0);
                exchange.getResponseBody().write(answer.replace('\'', '"').getBytes(StandardCharsets.UTF_8));
            }
        });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Override
    protected MetricSource open() {
        return new PrometheusMetric("http://127.0.0.1:" + server.getAddress().getPort() + "/", PATIENT);
    }

    @Override
    protected ScaledService measurable() {
        return new ScaledService("web", QUERY, ResourceAmounts.NONE, ResourceAmounts.NONE, List.of());
    }

    @Test
    void oneSeriesOrAScalarIsTheLoad() throws Exception {
        assertThat(open().measure(measurable())).isEqualTo(Reading.of(42.5));
        assertThat(asked).isEqualTo("query=" + QUERY);
        answer = "{'data':{'resultType':'scalar','result':[1.5,'7']}}";
        assertThat(open().measure(measurable())).isEqualTo(Reading.of(7));
    }

    @Test
    void aHintAmongTheWarningsLeavesTheReadingComplete() throws Exception {
        answer = "{'data':{'resultType':'scalar','result':[1,'3']},'warnings':['PromQL info: metric might not be a counter']}";
        assertThat(open().measure(measurable())).isEqualTo(Reading.of(3));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '~', quoteCharacter = '^', value = {
        "{'data':{'resultType':'vector','result':[]}} ~ 0 series instead of one",
        "{'data':{'resultType':'vector','result':[{},{}]}} ~ 2 series instead of one; use sum()",
        "{'data':{'resultType':'matrix','result':[]}} ~ a range or a text",
        "{'data':{'resultType':'scalar','result':[1,'NaN']}} ~ returns NaN",
        "{'data':{'resultType':'scalar','result':[1,'+Inf']}} ~ returns +Inf",
        "{'data':{'resultType':'scalar','result':[1,'3']},'warnings':['partial']} ~ Prometheus warns",
        "{'status':'error','error':'parse error'} ~ Prometheus refuses the query: parse error",
        "{'data':{'resultType':'scalar','result':[]}} ~ not a result of a Prometheus query",
        "{} ~ not a result of a Prometheus query",
        "<html> ~ not a result of a Prometheus query"})
    void otherAnswersAreNoCompleteReading(String body, String gap) throws Exception {
        answer = body;
        assertThat(open().measure(measurable()).gap()).contains(gap);
    }

    @Test
    void aMissingOrWrongSettingIsNamed() throws Exception {
        assertThat(new PrometheusMetric("", PATIENT).measure(measurable()).gap()).startsWith("no server is set");
        assertThat(new PrometheusMetric("no address", PATIENT).measure(measurable()).gap())
                .contains("must look like http://HOST:9090");
    }
}
