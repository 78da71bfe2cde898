package io.osmia.network.internal.dns;

import io.osmia.model.Subnet;
import io.osmia.network.internal.dns.NameDirectory.DnsClient;
import io.osmia.network.internal.kernel.KernelNames;
import io.osmia.network.internal.kernel.Namespaces;
import io.osmia.network.internal.kernel.ResolvConf;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.xbill.DNS.ARecord;
import org.xbill.DNS.CNAMERecord;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Rcode;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.Type;

/** Resolves names outside the cluster as the machine does, or with the name servers of the task's spec. Thread-safe. */
public final class ExternalResolver {

    private final Path resolvConf;
    private final Path hosts;
    private final UpstreamDns upstream;

    /** The two files of the machine are read for each question, so that changes take effect at once. */
    public ExternalResolver(Path resolvConf, Path hosts, UpstreamDns upstream) {
        this.resolvConf = resolvConf;
        this.hosts = hosts;
        this.upstream = upstream;
    }

    /** The machine's hosts file comes before the machine's name servers, and after those of a spec. */
    Message answer(Message question, DnsClient asker) throws InterruptedException {
        List<Record> listed = listed(question.getQuestion());
        if (listed.isEmpty() || asker.task().getNameServersCount() > 0) {
            Message answer = ask(question, asker);
            if (listed.isEmpty() || !answer.getSection(Section.ANSWER).isEmpty()) {
                return answer;
            }
        }
        return DnsResolver.reply(question, Rcode.NOERROR,
                question.getQuestion().getType() == Type.A ? listed : List.of());
    }

    private Message ask(Message question, DnsClient asker) throws InterruptedException {
        ResolvConf machine = ResolvConf.read(resolvConf);
        List<String> servers = asker.task().getNameServersList();
        // The servers of a spec may be tasks of the asker's networks, which only the asker can reach.
        String namespace =
                !servers.isEmpty() && asker.local() ? KernelNames.task(asker.task().getTaskId()) : Namespaces.MACHINE;
        if (servers.isEmpty()) {
            servers = machine.servers().isEmpty() ? List.of("127.0.0.1") : machine.servers();
        }
        Record about = question.getQuestion();
        for (Name name : searched(about,
                asker.task().getSearchCount() > 0 ? asker.task().getSearchList() : machine.search())) {
            Message other = Message.newQuery(Record.newRecord(name, about.getType(), about.getDClass()));
            Optional<Message> found = upstream.ask(other, servers, namespace);
            if (found.isEmpty()) {
                break;
            }
            if (found.get().getRcode() == Rcode.NOERROR) {
                List<Record> records = new ArrayList<>(found.get().getSection(Section.ANSWER));
                records.addFirst(new CNAMERecord(about.getName(), DClass.IN, DnsResolver.TTL, name));
                return DnsResolver.reply(question, Rcode.NOERROR, records);
            }
        }
        return upstream.ask(question, servers, namespace)
                .orElseGet(() -> DnsResolver.reply(question, Rcode.SERVFAIL, List.of()));
    }

    /**
     * The names to try for a query without dots: one in each search domain. musl appends no domain with
     * {@code ndots:0}, and nginx never does.
     */
    private static List<Name> searched(Record about, List<String> domains) {
        return about.getName().labels() == 2 && isAboutAddresses(about)
                ? domains.stream().flatMap(domain -> DnsResolver.absolute(about.getName() + domain).stream()).toList()
                : List.of();
    }

    private static boolean isAboutAddresses(Record about) {
        return about.getType() == Type.A || about.getType() == Type.AAAA;
    }

    /**
     * The addresses of the name in the machine's hosts file. Loopback addresses are left out: they would lead to the
     * task itself.
     */
    private List<Record> listed(Record about) {
        String name = about.getName().toString(true);
        List<Record> records = new ArrayList<>();
        for (String line : isAboutAddresses(about) ? ResolvConf.lines(hosts) : List.<String>of()) {
            List<String> words = List.of(line.split("#", 2)[0].strip().split("\\s+", -1));
            if (words.stream().skip(1).anyMatch(name::equalsIgnoreCase)
                    && Subnet.parse(words.getFirst() + "/32").isPresent()
                    && !words.getFirst().startsWith("127.")) {
                records.add(
                        new ARecord(about.getName(), DClass.IN, DnsResolver.TTL,
                                InetAddress.ofLiteral(words.getFirst())));
            }
        }
        return records;
    }
}
