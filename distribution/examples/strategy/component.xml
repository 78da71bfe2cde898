<scr:component xmlns:scr="http://www.osgi.org/xmlns/scr/v1.3.0">
  <service>
    <provide interface="io.osmia.api.scheduling.SchedulingStrategy"/>
  </service>
  <implementation class="com.example.Roomiest"/>
</scr:component>
