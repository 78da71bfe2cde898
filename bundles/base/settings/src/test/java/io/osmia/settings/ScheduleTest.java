package io.osmia.settings;

import static org.assertj.core.api.Assertions.assertThat;
import io.osmia.wire.swarmkit.ServiceSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScheduleTest {

    private static ServiceSpec.Builder job(String schedule) {
        ServiceSpec.Builder spec = ServiceSpec.newBuilder();
        spec.getGlobalJobBuilder();
        spec.getAnnotationsBuilder().putLabels(ServiceSettings.SCHEDULE.key(), schedule).putLabels(
                ServiceSettings.ZONE.key(),
                "Europe/Berlin");
        return spec;
    }

    private static DueTimes times(String schedule) {
        return Schedule.of(job(schedule).build()).orElseThrow().times();
    }

    /** Times in UTC. Berlin changes at 01:00 UTC on 29 March and 25 October 2026. */
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            30 2 * * *      | 03-27T12:00 | 03-28T01:30 03-29T01:00 03-30T00:30
            15,45 2 * * *   | 03-28T12:00 | 03-29T01:00 03-30T00:15 03-30T00:45
            30 2 * * *      | 10-24T12:00 | 10-25T00:30 10-26T01:30 10-27T01:30
            30 2 * * *      | 10-25T01:10 | 10-26T01:30 10-27T01:30 10-28T01:30
            */30 * * * *    | 03-29T00:10 | 03-29T00:30 03-29T01:00 03-29T01:30
            */30 * * * *    | 10-25T00:10 | 10-25T00:30 10-25T01:00 10-25T01:30
            0 * 1 11 *      | 10-20T00:00 | 10-31T23:00 11-01T00:00 11-01T01:00
            @Daily          | 01-01T00:00 | 01-01T23:00 01-02T23:00 01-03T23:00
            0  9 * * FRI-SUN | 01-01T00:00 | 01-02T08:00 01-03T08:00 01-04T08:00
            30 2 */2 * 1    | 01-01T00:00 | 01-05T01:30 01-19T01:30 02-09T01:30
            30 2 1-31/2 * 1 | 01-10T00:00 | 01-11T01:30 01-12T01:30 01-13T01:30
            0 9 1 * */7     | 01-01T00:00 | 02-01T08:00 03-01T08:00 11-01T08:00
            0 9 * * sun-thu | 01-01T00:00 | 01-01T08:00 01-04T08:00 01-05T08:00
            */60 */24 * * * | 01-01T00:00 | 01-01T23:00 01-02T23:00 01-03T23:00
            5/30 9 * feb 7  | 01-01T00:00 | 02-01T08:05 02-01T08:35 02-08T08:05
            @every 2h       | 03-28T22:07 | 03-29T00:07 03-29T02:07 03-29T04:07
            """)
    void dueTimesFollowTheZone(String schedule, String after, String expected) {
        assertThat(Stream.iterate(Instant.parse("2026-" + after + ":00Z"), times(schedule)::next).skip(1).limit(3)
                .map(time -> time.toString().substring(5, 16))
                .collect(Collectors.joining(" "))).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', value = {"* * * * *", "30 2 * * *", "0,1 0 29 2 *", "@every 7s"})
    void theLatestDueTimeIsFoundAfterAnyGap(String schedule) {
        DueTimes times = times(schedule);
        Instant due = times.next(Instant.parse("2026-03-01T12:00:00Z"));
        for (long seconds = 0; seconds < Duration.ofDays(20 * 365).toSeconds(); seconds = 7 * seconds + 59) {
            Instant now = due.plusSeconds(seconds);
            Instant latest = times.latest(due, now);
            assertThat(latest).isBetween(due, now);
            assertThat(times.next(latest)).isAfter(now);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            osmia.schedule           | 0 0 30 2 *    | this date never occurs; write it like
            osmia.schedule           | 0 */5 * * * * | no field for seconds
            osmia.schedule           | 61 * * * *    | the minute '61' is not a number from 0 to 59
            osmia.schedule           | */0 * * * *   | has a step of 0
            osmia.schedule           | 0 22-2 * * *  | the hour '22-2' ends before it begins
            osmia.schedule           | 0 0 * mon *   | no name such as jan
            osmia.schedule           | 1- * * * *    | write it like
            osmia.schedule           | ''            | a schedule has five fields
            osmia.schedule           | @reboot       | a schedule has five fields
            osmia.schedule           | @every 1d     | there is no unit for days
            osmia.schedule           | @every 10ms   | the shortest interval
            osmia.schedule.zone      | Berlin        | unknown time zone; write it like Europe/Berlin
            osmia.schedule.overlap   | forbid        | use skip or queue or replace
            osmia.schedule.timeout   | -1s           | it is negative
            osmia.schedule.suspended | yes           | use true or false
            osmia.schedule.tz        | UTC           | known: osmia.schedule.zone
            """)
    void anInvalidLabelIsNamedWithTheCause(String label, String value, String cause) {
        ServiceSpec.Builder spec = job("@daily");
        spec.getAnnotationsBuilder().putLabels(label, value);

        assertThat(ServiceSettings.TABLE.problem(spec.build()).orElseThrow()).contains(label, cause);
        assertThat(ServiceSettings.TABLE.problem(job("@daily").build())).isEmpty();
    }

    @Test
    void settingsNeedAScheduleAndAScheduleNeedsAJob() {
        ServiceSpec.Builder service = job("@daily");
        service.getReplicatedBuilder();
        assertThat(ServiceSettings.TABLE.problem(service.build()).orElseThrow())
                .contains("needs the mode replicated-job");

        service.getAnnotationsBuilder().removeLabels(ServiceSettings.SCHEDULE.key());
        assertThat(ServiceSettings.TABLE.problem(service.build()))
                .contains("label osmia.schedule.zone needs the label osmia.schedule");
    }
}
