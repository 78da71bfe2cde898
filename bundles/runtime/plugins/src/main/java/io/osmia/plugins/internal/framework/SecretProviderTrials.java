package io.osmia.plugins.internal.framework;

import io.osmia.wire.osmia.PluginImpact;
import io.osmia.api.secrets.SecretProvider;
import io.osmia.model.PluginImpacts;
import io.osmia.model.TaskFacts;
import io.osmia.plugins.internal.jar.PluginKind;
import io.osmia.roles.PluginTrials;
import io.osmia.store.By;
import io.osmia.store.Store;
import io.osmia.store.Table;
import io.osmia.store.View;
import io.osmia.wire.swarmkit.Secret;
import io.osmia.wire.swarmkit.SecretReference;
import io.osmia.wire.swarmkit.Task;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.osgi.framework.BundleContext;
import org.osgi.service.component.annotations.Activate;
import org.osgi.service.component.annotations.Component;
import org.osgi.service.component.annotations.Reference;

/** Finds the tasks whose secrets would lose their provider. It fetches no value, since a provider may create credentials for that. */
@Component(service = PluginTrials.class)
public final class SecretProviderTrials implements PluginTrials {
    private final TimeLimit timeLimit = new TimeLimit(Duration.ofSeconds(10));
    private final BundleContext context;
    private final Store store;

    @Activate
    public SecretProviderTrials(BundleContext context, @Reference Store store) {
        this.context = context;
        this.store = store;
    }

    @Override
    public boolean covers(Class<?> serviceType) {
        return serviceType == SecretProvider.class;
    }

    @Override
    public Optional<PluginTrials.Trial> begin(long former) {
        Set<String> before = names(former);
        if (impactsOfLosing(before).isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(candidate -> {
            Set<String> lost = new HashSet<>(before);
            lost.removeAll(names(candidate));
            return impactsOfLosing(lost);
        });
    }

    private Set<String> names(long bundle) {
        Set<String> names = ConcurrentHashMap.newKeySet();
        timeLimit.run("return its names",
                () -> names.addAll(PluginNames.offered(context, context.getBundle(bundle), PluginKind.SECRETS)));
        return names;
    }

    private List<PluginImpact> impactsOfLosing(Set<String> providers) {
        View view = store.view();
        List<PluginImpact> impacts = new ArrayList<>();
        for (Task task : view.find(Table.TASKS, By.ALL)) {
            for (SecretReference used : task.getSpec().getContainer().getSecretsList()) {
                Secret secret = view.get(Table.SECRETS, used.getSecretId());
                if (TaskFacts.isAlive(task) && secret != null
                        && providers.contains(secret.getSpec().getDriver().getName())) {
                    impacts.add(PluginImpacts.of(task, PluginImpact.Effect.NO_RESTART, "secret " + used.getSecretName()
                            + " needs the provider " + secret.getSpec().getDriver().getName()));
                }
            }
        }
        return impacts;
    }
}
