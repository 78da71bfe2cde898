package io.osmia.itests.broken;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.Map;

/** A component that listens on a port while it is active. */
public final class PortHolder {

    /** Takes the port. */
    public static final String COMPONENT = """
        <scr:component xmlns:scr="http://www.osgi.org/xmlns/scr/v1.4.0" name="port" init="1" immediate="true">
          <implementation class="io.osmia.itests.broken.PortHolder"/>
          <property name="port" type="Integer" value="%d"/>
        </scr:component>""";

    private final ServerSocket socket;

    public PortHolder(Map<String, Object> settings) throws IOException {
        socket = new ServerSocket((Integer) settings.get("port"), 10, InetAddress.getLoopbackAddress());
    }

    public void deactivate() throws IOException {
        socket.close();
    }
}
