package io.osmia.shell;

import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.ClientCall;
import io.grpc.ClientInterceptor;
import io.grpc.ClientInterceptors;
import io.grpc.MethodDescriptor;
import io.osmia.shell.internal.text.TableSink;
import io.osmia.shell.internal.text.TextTable;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;

/** An output that keeps only the header of the last table, for completion. */
final class ColumnNames extends PrintStream implements TableSink {
    private List<String> header = List.of();

    ColumnNames() {
        super(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8);
    }

    /** A terminal takes no keys while it completes a word. */
    static Channel withTimeLimit(Channel manager) {
        return ClientInterceptors.intercept(manager, new ClientInterceptor() {
            @Override
            public <Q, A> ClientCall<Q, A> interceptCall(MethodDescriptor<Q, A> method, CallOptions options,
                    Channel next) {
                return next.newCall(method, options.withDeadlineAfter(Duration.ofSeconds(2)));
            }
        });
    }

    @Override
    public void take(TextTable table) {
        header = table.header();
    }

    List<String> names() {
        return header.stream().map(title -> title.replace(" ", "").toLowerCase(Locale.ROOT)).toList();
    }
}
