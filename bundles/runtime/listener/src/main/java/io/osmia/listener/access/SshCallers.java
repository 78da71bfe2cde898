package io.osmia.listener.access;

import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.osmia.transport.SshLogin;
import java.util.Optional;

/** Gives a call on the control socket the name of its {@link SshLogin}. Only the listener of that socket has this interceptor. */
public record SshCallers(Callers callers) implements ServerInterceptor {

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(ServerCall<Q, A> call, Metadata headers,
            ServerCallHandler<Q, A> next) {
        Optional<SshLogin> login = SshLogin.in(headers);
        if (login.isEmpty()) {
            return next.startCall(call, headers);
        }
        return Contexts.interceptCall(Context.current().withValue(SshLogin.CURRENT, login.get()),
                Callers.madeBy(callers.of(login.get().user()), call), headers, next);
    }
}
