package io.osmia.docker.api.json;

import com.google.common.math.LongMath;
import com.google.gson.JsonElement;
import com.google.gson.JsonPrimitive;
import com.google.gson.stream.JsonWriter;
import com.google.protobuf.BoolValue;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Duration;
import com.google.protobuf.Timestamp;
import com.google.protobuf.util.Durations;
import io.osmia.wire.Times;
import java.io.IOException;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Base64;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** The codecs of all types that are no objects in JSON, in the formats of Go's {@code encoding/json}. */
final class Scalars {

    static final Codec TEXT_BYTES = new Scalar("a string", JsonPrimitive::isString,
            text -> ByteString.copyFromUtf8(text), (out, value) -> out.value(((ByteString) value).toStringUtf8()));
    private static final Codec STRING = new Scalar("a string", JsonPrimitive::isString,
            text -> text, (out, value) -> out.value((String) value));
    private static final Codec BYTES = new Scalar("a string in base64", JsonPrimitive::isString,
            text -> ByteString.copyFrom(Base64.getDecoder().decode(text.replace("\n", "").replace("\r", ""))),
            (out, value) -> out.value(Base64.getEncoder().encodeToString(((ByteString) value).toByteArray())));
    private static final Codec BOOL = new Scalar("true or false", JsonPrimitive::isBoolean,
            Boolean::valueOf, (out, value) -> out.value((boolean) value));
    private static final Codec BOOL_VALUE = new Scalar("true or false", JsonPrimitive::isBoolean,
            text -> BoolValue.of(Boolean.parseBoolean(text)),
            (out, value) -> out.value(((BoolValue) value).getValue()));
    private static final Codec INT32 = new Scalar("an integer of 32 bits", JsonPrimitive::isNumber,
            Integer::valueOf, (out, value) -> out.value((int) value));
    private static final Codec UINT32 = new Scalar("an integer from 0 to 4294967295", JsonPrimitive::isNumber,
            Integer::parseUnsignedInt, (out, value) -> out.value(Integer.toUnsignedLong((int) value)));
    private static final Codec INT64 = new Scalar("an integer of 64 bits", JsonPrimitive::isNumber,
            Long::valueOf, (out, value) -> out.value((long) value));
    private static final Codec UINT64 = new Scalar("an integer of 64 bits, at least 0", JsonPrimitive::isNumber,
            Long::parseUnsignedLong, (out, value) -> out.jsonValue(Long.toUnsignedString((long) value)));
    private static final Codec FLOAT = new Scalar("a number", JsonPrimitive::isNumber,
            Float::valueOf, (out, value) -> out.value(Float.isFinite((float) value) ? (float) value : 0));
    private static final Codec DURATION = new Scalar("an integer of nanoseconds", JsonPrimitive::isNumber,
            text -> Durations.fromNanos(Long.parseLong(text)), (out, value) -> out.value(nanos((Duration) value)));
    private static final Codec TIMESTAMP = new Scalar("a time in RFC 3339", JsonPrimitive::isString,
            text -> Times.of(Instant.parse(text)), (out, value) -> out.value(Times.of((Timestamp) value).toString()));

    private Scalars() {}

    /** Empty for a message that is an object in JSON. */
    static Optional<Codec> of(FieldDescriptor field) {
        return Optional.ofNullable(switch (field.getType()) {
            case STRING -> STRING;
            case BYTES -> BYTES;
            case BOOL -> BOOL;
            case INT32 -> INT32;
            case UINT32 -> UINT32;
            case INT64 -> INT64;
            case UINT64 -> UINT64;
            case FLOAT -> FLOAT;
            case ENUM -> new EnumWords(field.getEnumType());
            case MESSAGE -> switch (field.getMessageType().getFullName()) {
                case "google.protobuf.BoolValue" -> BOOL_VALUE;
                case "google.protobuf.Duration" -> DURATION;
                case "google.protobuf.Timestamp" -> TIMESTAMP;
                default -> null;
            };
            default -> throw new IllegalArgumentException("no codec for " + field.getFullName());
        });
    }

    private static long nanos(Duration duration) {
        return LongMath.saturatedAdd(LongMath.saturatedMultiply(duration.getSeconds(), 1_000_000_000L),
                duration.getNanos());
    }

    private interface Writer {
        void write(JsonWriter out, Object value) throws IOException;
    }

    private record Scalar(String expected, Predicate<JsonPrimitive> accepts, Function<String, Object> parser,
            Writer writer) implements Codec {

        @Override
        public void write(JsonWriter out, Object value, int version) throws IOException {
            writer.write(out, value);
        }

        @Override
        public Object read(String key, JsonElement json) {
            if (!(json instanceof JsonPrimitive primitive) || !accepts.test(primitive)) {
                throw InvalidJsonException.expected(key, expected);
            }
            try {
                return parser.apply(Json.wellFormed(key, primitive.getAsString()));
            } catch (IllegalArgumentException | DateTimeParseException e) {
                throw InvalidJsonException.expected(key, expected);
            }
        }
    }
}
