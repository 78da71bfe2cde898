package io.osmia.shell;

import io.grpc.stub.StreamObserver;
import io.osmia.wire.osmia.LoginRequest;
import io.osmia.wire.osmia.LoginResponse;
import io.osmia.wire.osmia.RegistriesGrpc;
import io.osmia.wire.osmia.ResolveImageRequest;
import io.osmia.wire.osmia.ResolveImageResponse;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.jspecify.annotations.Nullable;

/** A fake of the leader's Registries service, which contacts no registry. */
final class FakeRegistries extends RegistriesGrpc.RegistriesImplBase {

    final List<ResolveImageRequest> resolved = new CopyOnWriteArrayList<>();
    final List<LoginRequest> logins = new CopyOnWriteArrayList<>();

    /** The response to ResolveImage; null for a manager that lacks the call. */
    volatile @Nullable ResolveImageResponse image;

    @Override
    public void resolveImage(ResolveImageRequest request, StreamObserver<ResolveImageResponse> observer) {
        resolved.add(request);
        ResolveImageResponse answer = image;
        if (answer == null) {
            super.resolveImage(request, observer);
            return;
        }
        observer.onNext(answer);
        observer.onCompleted();
    }

    @Override
    public void login(LoginRequest request, StreamObserver<LoginResponse> observer) {
        logins.add(request);
        observer.onNext(LoginResponse.newBuilder().setSecretId("login1").build());
        observer.onCompleted();
    }
}
