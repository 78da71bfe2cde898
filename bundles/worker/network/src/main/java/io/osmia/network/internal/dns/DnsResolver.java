package io.osmia.network.internal.dns;

import io.osmia.network.internal.dns.NameDirectory.DnsClient;
import java.io.IOException;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Flags;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.PTRRecord;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/**
 * Answers the DNS queries of tasks: names in their own networks from memory, all others with {@link ExternalResolver}.
 * Thread-safe.
 */
public final class DnsResolver {

    /** Lifetime of an answer in seconds; short, because tasks change often. */
    static final long TTL = 2;

    private static final int SHORTEST_LIMIT = 512;

    private static final Pattern REVERSE =
            Pattern.compile("(\\d+)\\.(\\d+)\\.(\\d+)\\.(\\d+)\\.in-addr\\.arpa", Pattern.CASE_INSENSITIVE);

    private final ExternalResolver outer;
    private volatile NameDirectory directory = NameDirectory.EMPTY;

    public DnsResolver(ExternalResolver outer) {
        this.outer = outer;
    }

    public void know(NameDirectory now) {
        directory = now;
    }

    /**
     * Returns the response in DNS wire format, or no bytes if the packet is not a query.
     *
     * @param from address of the querying task
     * @param whole whether the response may have any length, as over TCP
     */
    byte[] respond(byte[] packet, String from, boolean whole) throws InterruptedException {
        Message question;
        try {
            question = new Message(packet);
        } catch (IOException e) {
            return new byte[0];
        }
        if (question.getQuestion() == null || question.getHeader().getFlag(Flags.QR)) {
            return new byte[0];
        }
        Optional<DnsClient> asker = directory.asker(from);
        Message answer = asker.isEmpty() ? reply(question, Rcode.SERVFAIL, List.of()) : answer(question, asker.get());
        return fitted(answer, whole
                ? Message.MAXLENGTH
                : Math.max(SHORTEST_LIMIT, question.getOPT() == null ? 0 : question.getOPT().getPayloadSize()));
    }

    private Message answer(Message question, DnsClient asker) throws InterruptedException {
        Optional<Message> own = addresses(question, asker).or(() -> reverse(question, asker));
        if (own.isPresent()) {
            own.get().getHeader().setFlag(Flags.AA);
            return own.get();
        }
        Message answer =
                asker.resolvesExternal() ? outer.answer(question, asker) : reply(question, Rcode.NXDOMAIN, List.of());
        // A spare name server cannot tell that a name does not exist: the task may be in a network that this node is not in.
        return answer.getRcode() == Rcode.NXDOMAIN && !asker.local() ? reply(question, Rcode.SERVFAIL, List.of())
                : answer;
    }

    /** Resolves a name in the task's networks. The addresses are shuffled, since many programs take the first one. */
    private static Optional<Message> addresses(Message question, DnsClient asker) {
        Record about = question.getQuestion();
        return asker.find(about.getName().toString(true)).map(addresses -> {
            List<Record> records = new ArrayList<>();
            if (about.getType() == Type.A || about.getType() == Type.ANY) {
                addresses.forEach(address -> records
                        .add(new ARecord(about.getName(), DClass.IN, TTL, InetAddress.ofLiteral(address))));
            }
            Collections.shuffle(records);
            return reply(question, Rcode.NOERROR, records);
        });
    }

    private static Optional<Message> reverse(Message question, DnsClient asker) {
        Record about = question.getQuestion();
        Matcher parts = REVERSE.matcher(about.getName().toString(true));
        if (about.getType() != Type.PTR || !parts.matches()) {
            return Optional.empty();
        }
        String address = parts.replaceFirst("$4.$3.$2.$1");
        // The zones of whole networks are the last ones.
        return asker.zones().reversed().stream().filter(zone -> zone.contains(address)).findFirst()
                .map(zone -> zone.name(address)
                        .flatMap(DnsResolver::absolute)
                        .map(name -> reply(question, Rcode.NOERROR,
                                List.of(new PTRRecord(about.getName(), DClass.IN, TTL, name))))
                        .orElseGet(() -> reply(question, Rcode.NXDOMAIN, List.of())));
    }

    /** Parses an absolute DNS name; empty if the text is not a valid one, for example too long. */
    static Optional<Name> absolute(String text) {
        try {
            return Optional.of(Name.fromString(text, Name.root));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    static Message reply(Message question, int code, List<Record> records) {
        Message answer = new Message(question.getHeader().getID());
        answer.getHeader().setFlag(Flags.QR);
        answer.getHeader().setFlag(Flags.RA);
        if (question.getHeader().getFlag(Flags.RD)) {
            answer.getHeader().setFlag(Flags.RD);
        }
        answer.getHeader().setRcode(code);
        answer.addRecord(question.getQuestion(), Section.QUESTION);
        records.forEach(record -> answer.addRecord(record, Section.ANSWER));
        return answer;
    }

    /**
     * Truncates a response to the size limit. It keeps as many records as fit, since musl before 1.2.4 never retries by
     * TCP.
     */
    private static byte[] fitted(Message answer, int limit) {
        byte[] wire = answer.toWire();
        if (wire.length <= limit) {
            return wire;
        }
        List<Record> records = answer.getSection(Section.ANSWER);
        int fits = 0;
        int tooMany = records.size() + 1;
        while (tooMany - fits > 1) {
            int middle = (fits + tooMany) >>> 1;
            if (truncated(answer, records.subList(0, middle)).length <= limit) {
                fits = middle;
            } else {
                tooMany = middle;
            }
        }
        return truncated(answer, records.subList(0, fits));
    }

    private static byte[] truncated(Message answer, List<Record> records) {
        Message part = reply(answer, answer.getHeader().getRcode(), records);
        part.getHeader().setFlag(Flags.TC);
        return part.toWire();
    }
}
