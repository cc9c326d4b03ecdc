import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.extended.leaderelection.LeaderCallbacks;
import io.fabric8.kubernetes.client.extended.leaderelection.LeaderElectionConfig;
import io.fabric8.kubernetes.client.extended.leaderelection.LeaderElectionConfigBuilder;
import io.fabric8.kubernetes.client.extended.leaderelection.resourcelock.LeaseLock;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/** Keeps a ConfigMap with the text of each Greeting. It needs only fabric8's client. */
public final class Greeter implements ResourceEventHandler<GenericKubernetesResource> {
  private final KubernetesClient client = new KubernetesClientBuilder().build();
  private final ScheduledExecutorService worker = Executors.newSingleThreadScheduledExecutor();
  private final SharedIndexInformer<GenericKubernetesResource> greetings =
      client.genericKubernetesResources("example.com/v1", "Greeting").inAnyNamespace().runnableInformer(0);

  private Greeter() {}

  public static void main(String[] arguments) {
    Greeter greeter = new Greeter();
    Runnable lead = () -> greeter.greetings.addEventHandler(greeter).start();
    LeaderElectionConfig election =
        new LeaderElectionConfigBuilder()
            .withName("greeter")
            .withLock(new LeaseLock("greeter", "greeter", System.getenv("HOSTNAME")))
            .withLeaseDuration(Duration.ofSeconds(15))
            .withRenewDeadline(Duration.ofSeconds(10))
            .withRetryPeriod(Duration.ofSeconds(2))
            .withLeaderCallbacks(new LeaderCallbacks(lead, () -> System.exit(1), leader -> {}))
            .build();
    greeter.client.leaderElector().withConfig(election).build().run();
  }

  @Override
  public void onAdd(GenericKubernetesResource greeting) {
    worker.execute(() -> reconcile(Cache.metaNamespaceKeyFunc(greeting)));
  }

  @Override
  public void onUpdate(GenericKubernetesResource before, GenericKubernetesResource greeting) {
    onAdd(greeting);
  }

  @Override
  public void onDelete(GenericKubernetesResource greeting, boolean wasMissed) {
    // The garbage collector removes its ConfigMap.
  }

  private void reconcile(String key) {
    GenericKubernetesResource greeting = greetings.getStore().getByKey(key);
    if (greeting == null) {
      return;
    }
    String text = greeting.get("spec", "text");
    ConfigMap wanted =
        new ConfigMapBuilder()
            .withNewMetadata()
            .withName(greeting.getMetadata().getName())
            .withNamespace(greeting.getMetadata().getNamespace())
            .endMetadata()
            .addToData("text", text)
            .build();
    wanted.addOwnerReference(greeting);
    try {
      // The cache can still hold a deleted Greeting of this name. With that owner, the ConfigMap would be removed.
      GenericKubernetesResource current = client.resource(greeting).get();
      if (current == null || !current.getMetadata().getUid().equals(greeting.getMetadata().getUid())) {
        return;
      }
      client.resource(wanted).fieldManager("greeter").forceConflicts().serverSideApply();
      if (!text.equals(greeting.get("status", "text"))) {
        GenericKubernetesResource done = client.getKubernetesSerialization().clone(greeting);
        done.setAdditionalProperty("status", Map.of("text", text));
        client.resource(done).updateStatus();
      }
    } catch (KubernetesClientException error) {
      System.err.println(key + ": " + error.getMessage());
      worker.schedule(() -> reconcile(key), 1, TimeUnit.SECONDS);
    }
  }
}
