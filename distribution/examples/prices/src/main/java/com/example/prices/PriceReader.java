package com.example.prices;

import io.osmia.client.plugin.Controller;
import io.osmia.client.plugin.ControllerContext;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;
import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.AttributeType;
import org.osgi.service.metatype.annotations.Designate;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

/** Reads lines of the form {@code HOSTNAME PRICE} from a server, while this node leads. */
@Component
@Designate(ocd = PriceReader.Settings.class)
public final class PriceReader implements Controller {

    @ObjectClassDefinition
    public @interface Settings {
        @AttributeDefinition(description = "Address of the prices.")
        String url() default "";

        @AttributeDefinition(description = "The server's key, as secret:NAME.", type = AttributeType.PASSWORD)
        String key() default "";

        @AttributeDefinition(description = "Seconds between two requests.", min = "1")
        int period() default 60;
    }

    private final Prices prices;
    private final Settings settings;

    @Activate
    public PriceReader(@Reference Prices prices, Settings settings) {
        this.prices = prices;
        this.settings = settings;
    }

    @Override
    public String name() {
        return "prices";
    }

    /** After a failure the last prices stay, 'osmia status' shows the error, and the node calls this method again. */
    @Override
    public void run(ControllerContext context) throws IOException, InterruptedException {
        if (settings.url().isEmpty()) {
            return;
        }
        HttpRequest request = HttpRequest.newBuilder(URI.create(settings.url())).timeout(Duration.ofSeconds(10))
                .header("Authorization", "Bearer " + settings.key()).build();
        try (HttpClient http = HttpClient.newHttpClient()) {
            while (true) {
                prices.set(parse(http.send(request, BodyHandlers.ofString())));
                Thread.sleep(Duration.ofSeconds(settings.period()));
            }
        }
    }

    private static Map<String, Double> parse(HttpResponse<String> answer) throws IOException {
        if (answer.statusCode() != 200) {
            throw new IOException("the server of the prices answers with the status " + answer.statusCode());
        }
        return answer.body().lines().filter(line -> !line.isBlank()).map(line -> line.strip().split("\\s+"))
                .collect(Collectors.toMap(words -> words[0], words -> Double.valueOf(words[1])));
    }
}
