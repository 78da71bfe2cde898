package io.osmia.client.text;

import io.osmia.model.GoDuration;
import io.osmia.wire.Times;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.regex.Pattern;

/** Parses points in time, as Docker's {@code --since} takes them. */
public final class PointInTime {

    private static final Pattern SECONDS = Pattern.compile("\\d{1,11}(\\.\\d{1,9})?");
    private static final Pattern DATE = Pattern.compile("\\d{4}-\\d\\d-\\d\\d");

    private PointInTime() {}

    /**
     * A date with or without time and offset, seconds since 1970, or a duration before now. Throws
     * IllegalArgumentException with a message for the user.
     *
     * @param zone for dates without an offset
     */
    public static Instant parse(String text, Instant now, ZoneId zone) {
        try {
            if (SECONDS.matcher(text).matches()) {
                BigDecimal seconds = new BigDecimal(text);
                return Instant.ofEpochSecond(
                        seconds.longValue(), seconds.remainder(BigDecimal.ONE).movePointRight(9).longValue());
            }
            if (DATE.matcher(text).matches()) {
                return LocalDate.parse(text).atStartOfDay(zone).toInstant();
            }
            if (text.indexOf('T') < 0) {
                return now.minus(Times.of(GoDuration.parse(text)));
            }
            return text.matches(".*T.*(Z|[+-]\\d\\d:\\d\\d)")
                    ? OffsetDateTime.parse(text).toInstant()
                    : LocalDateTime.parse(text).atZone(zone).toInstant();
        } catch (DateTimeException | IllegalArgumentException e) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not a time; write it like 2026-01-31T12:00:00Z, or 10m for the last ten minutes",
                    e);
        }
    }
}
