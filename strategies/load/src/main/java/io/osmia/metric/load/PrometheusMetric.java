package io.osmia.metric.load;

import io.osmia.api.ProxyAdvice;
import io.osmia.api.scaling.MetricSource;
import io.osmia.api.scaling.Reading;
import io.osmia.api.scaling.ScaledService;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.Designate;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/** The result of the service's query to the Prometheus server that the leader's settings name. */
@Component(configurationPid = PrometheusMetric.PID)
@Designate(ocd = PrometheusMetric.Config.class)
public final class PrometheusMetric implements MetricSource {

    static final String PID = "io.osmia.metric.prometheus";

    /** Below the five seconds after which the leader sets a source aside. */
    private static final Duration TIME_LIMIT = Duration.ofSeconds(3);

    private static final long LARGEST_ANSWER = 1 << 20;

    /** Settings, file {@code conf/io.osmia.metric.prometheus.cfg}. */
    @ObjectClassDefinition(name = "Prometheus metric", description = "The server whose queries scale services")
    @interface Config {
        @AttributeDefinition(description = "Base address of the server, such as http://prometheus.example.com:9090")
        String url() default "";
    }

    private final String url;
    private final Duration timeLimit;

    @Activate
    public PrometheusMetric(Config config) {
        this(config.url(), TIME_LIMIT);
    }

    PrometheusMetric(String url, Duration timeLimit) {
        this.timeLimit = timeLimit;
        this.url = url.strip().replaceFirst("/+$", "");
    }

    @Override
    public String name() {
        return "prometheus";
    }

    @Override
    public Reading measure(ScaledService service) throws InterruptedException {
        if (service.query().isBlank()) {
            return Reading.missing("the service has no query; set --autoscale-query");
        }
        if (url.isEmpty()) {
            return Reading.missing(
                    "no server is set; write url = http://HOST:9090 into conf/" + PID + ".cfg of each manager");
        }
        HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
        try {
            // The limit of the future also covers a body that arrives slowly; that of a request does not.
            HttpResponse<String> answer = client
                    .sendAsync(request(service.query()), BodyHandlers.limiting(BodyHandlers.ofString(), LARGEST_ANSWER))
                    .get(timeLimit.toMillis(), TimeUnit.MILLISECONDS);
            return PrometheusAnswer.read(answer.statusCode(), answer.body());
        } catch (IllegalArgumentException e) {
            return Reading.missing("the url in conf/" + PID + ".cfg must look like http://HOST:9090");
        } catch (ExecutionException e) {
            return Reading.missing("the request to Prometheus failed: " + e.getCause() + ProxyAdvice.of(url));
        } catch (TimeoutException e) {
            return Reading
                    .missing("Prometheus did not answer within " + timeLimit.toSeconds() + " s" + ProxyAdvice.of(url));
        } finally {
            client.shutdownNow();
        }
    }

    private HttpRequest request(String query) {
        return HttpRequest.newBuilder(URI.create(url + "/api/v1/query"))
                .header("Content-Type", "application/x-www-form-urlencoded")
                .POST(HttpRequest.BodyPublishers.ofString("query=" + URLEncoder.encode(query, StandardCharsets.UTF_8)))
                .build();
    }
}
