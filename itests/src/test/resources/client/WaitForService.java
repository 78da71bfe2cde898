import io.osmia.client.ConvergenceWait;
import io.osmia.client.OsmiaClient;
import io.osmia.client.connect.ManagerAddress;

/** Lists the services, and waits for one. Arguments: HOST:PORT, the folder of a certificate, the service. */
void main(String[] args) {
    try (OsmiaClient client = OsmiaClient.connect(new ManagerAddress.Remote(args[0], Path.of(args[1])))) {
        client.services().list().forEach(service -> IO.println(service.getSpec().getAnnotations().getName()));
        ConvergenceWait.Result result = client.waitFor(client.services().get(args[2]))
                .stableFor(Duration.ofSeconds(1))
                .await();
        IO.println(result.outcome() + " " + result.state().getDone() + "/" + result.state().getDesired());
    }
}
