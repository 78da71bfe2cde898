package io.osmia.addon.routes;

import org.osgi.service.metatype.annotations.AttributeDefinition;
import org.osgi.service.metatype.annotations.AttributeType;
import org.osgi.service.metatype.annotations.ObjectClassDefinition;

@ObjectClassDefinition(name = "Routes and certificates")
@interface Settings {

    @AttributeDefinition(description = "Whether certificates are ordered and routes are served; 'osmia route enable' sets it.")
    boolean enabled() default false;

    @AttributeDefinition(description = "The contact for the CA. Giving it accepts the CA's terms of service.")
    String email() default "";

    @AttributeDefinition(description = "The URL of the CA's ACME directory.")
    String directory() default "https://acme-v02.api.letsencrypt.org/directory";

    @AttributeDefinition(description = "The root of a private CA's HTTPS server, in PEM.")
    String directory_root() default "";

    @AttributeDefinition(description = "The key id of an external account binding.")
    String binding_id() default "";

    @AttributeDefinition(description = "The MAC key of the external account binding, in base64url.", type = AttributeType.PASSWORD)
    String binding_key() default "";

    @AttributeDefinition(description = "HOST[:PORT] of a name server that takes updates by RFC 2136.")
    String dns_server() default "";

    @AttributeDefinition(description = "The zones of that name server, separated by commas. Names in them use the DNS challenge.")
    String dns_zones() default "";

    @AttributeDefinition(description = "The TSIG key of that name server, as ALGORITHM:NAME:BASE64.", type = AttributeType.PASSWORD)
    String dns_key() default "";

    @AttributeDefinition(description = "Seconds to wait until a change has reached all name servers of a zone.", min = "0", max = "120")
    int dns_delay() default 10;

    @AttributeDefinition(description = "Your own certificates in PEM, each as its key followed by its chain.", type = AttributeType.PASSWORD)
    String certificates() default "";
}
