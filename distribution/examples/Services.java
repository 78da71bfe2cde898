import io.osmia.client.OsmiaClient;
import io.osmia.wire.swarmkit.ListServicesRequest;

/** Lists the services through SwarmKit's Control API. The argument is a folder of 'osmia cluster certificate'. */
void main(String[] arguments) {
    try (var client = OsmiaClient.connect(Path.of(arguments[0]))) {
        client.control().listServices(ListServicesRequest.getDefaultInstance()).getServicesList()
                .forEach(service -> IO.println(service.getId() + " " + service.getSpec().getAnnotations().getName()));
    }
}
