# ContainerToolsIT applies this, and then expects an empty plan.
terraform {
  required_providers {
    # The name under which conda-forge installs kreuzwerker/docker.
    docker = { source = "registry.terraform.io/hashicorp/docker" }
  }
}

variable "image" { description = "The id of an image of busybox" }
variable "host" { description = "The number of a node" }

locals {
  prefix = "tofu${var.host}"
  server = ["nc", "-ll", "-p", "80", "-e", "hostname"]
  env    = ["constraint:node==n${var.host}"]
}

resource "docker_network" "front" {
  name = "${local.prefix}-front"
}

resource "docker_network" "back" {
  name     = "${local.prefix}-back"
  driver   = "bridge"
  internal = true
  ipam_config { subnet = "10.7${var.host}.2.0/24" }
  labels {
    label = "team"
    value = "shop"
  }
}

resource "docker_volume" "data" {
  name = local.prefix
}

resource "docker_container" "db" {
  name         = "${local.prefix}-db"
  hostname     = "db"
  image        = var.image
  command      = local.server
  env          = local.env
  network_mode = docker_network.back.name
  volumes {
    volume_name    = docker_volume.data.name
    container_path = "/data"
  }
}

resource "docker_container" "web" {
  name        = "${local.prefix}-web"
  hostname    = "web"
  image       = var.image
  entrypoint  = ["sh", "-c"]
  command     = [join(" ", local.server)]
  env         = local.env
  restart     = "unless-stopped"
  stop_signal = "SIGKILL"
  networks_advanced { name = docker_network.front.name }
  networks_advanced {
    name    = docker_network.back.name
    aliases = ["shop"]
  }
  ports {
    internal = 80
    external = 8072
  }
  host {
    host = "far"
    ip   = "10.1.1.1"
  }
  capabilities { add = ["CAP_NET_ADMIN"] } # the provider sends this form, whatever is written
}
