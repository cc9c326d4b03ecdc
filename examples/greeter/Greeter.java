import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import io.fabric8.kubernetes.client.informers.cache.Cache;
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
    greeter.greetings.addEventHandler(greeter).run().stopped().toCompletableFuture().join();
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
    ConfigMap wanted =
        new ConfigMapBuilder()
            .withNewMetadata()
            .withName(greeting.getMetadata().getName())
            .withNamespace(greeting.getMetadata().getNamespace())
            .endMetadata()
            .addToData("text", greeting.<String>get("spec", "text"))
            .build();
    wanted.addOwnerReference(greeting);
    try {
      client.resource(wanted).fieldManager("greeter").forceConflicts().serverSideApply();
    } catch (KubernetesClientException error) {
      System.err.println(key + ": " + error.getMessage());
      worker.schedule(() -> reconcile(key), 1, TimeUnit.SECONDS);
    }
  }
}
