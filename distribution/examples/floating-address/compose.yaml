# One address of a LAN, which moves to another machine when its holder fails. See networks.md in the manual.
services:
  keepalived:
    build: .
    network_mode: host
    cap_add: [NET_ADMIN, NET_RAW]
    configs: [{source: vrrp, target: /etc/keepalived/keepalived.conf}]
    deploy: {mode: global, placement: {}}
configs:
  vrrp:
    content: |
      vrrp_instance osmia {
        interface ${INTERFACE:?}
        virtual_router_id ${ROUTER_ID:-51}
        nopreempt
        virtual_ipaddress {
          ${ADDRESS:?}
        }
      }
