data "aws_subnet" "node" {
  for_each = var.subnet_ids
  id       = each.value
}

locals {
  nodes  = keys(var.subnet_ids) # two, in alphabetical order
  vpc_id = data.aws_subnet.node[local.nodes[0]].vpc_id
}

# Terraform deletes every rule that is not listed here. More go into peer_ports, or into a group of security_group_ids.
resource "aws_security_group" "node" {
  name_prefix = "${var.name}-ark-"
  description = "Generic ARK nodes of the cluster ${var.name}"
  vpc_id      = local.vpc_id
  tags        = merge(var.tags, { Name = "${var.name}-ark" })

  ingress {
    description = "consensus between the nodes"
    from_port   = 7400
    to_port     = 7400
    protocol    = "tcp"
    self        = true
  }
  ingress {
    description = "heartbeats between the nodes"
    from_port   = 7401
    to_port     = 7401
    protocol    = "udp"
    self        = true
  }
  dynamic "ingress" {
    for_each = setsubtract(concat(var.peer_ports, var.data_volume_size == null ? [] : [local.drbd_port]), [7400])
    content {
      description = "replication between the nodes"
      from_port   = ingress.value
      to_port     = ingress.value
      protocol    = "tcp"
      self        = true
    }
  }
  dynamic "ingress" {
    for_each = length(var.client_cidrs) == 0 ? [] : var.service_ports
    content {
      description = "clients of the service"
      from_port   = ingress.value
      to_port     = ingress.value
      protocol    = "tcp"
      cidr_blocks = var.client_cidrs
    }
  }
  dynamic "ingress" {
    for_each = var.ssh == null ? [] : [var.ssh]
    content {
      description = "SSH"
      from_port   = 22
      to_port     = 22
      protocol    = "tcp"
      cidr_blocks = ingress.value.cidrs
    }
  }
  egress {
    description = "AWS, package mirrors, and what the service needs"
    from_port   = 0
    to_port     = 0
    protocol    = "-1"
    cidr_blocks = ["0.0.0.0/0"]
  }

  lifecycle {
    create_before_destroy = true
  }
}

# They are older than the instances, and outlive them: a replaced node has the address of its predecessor.
resource "aws_network_interface" "node" {
  for_each          = var.subnet_ids
  description       = "Generic ARK ${var.name} ${each.key}"
  subnet_id         = each.value
  security_groups   = concat([aws_security_group.node.id], var.security_group_ids)
  source_dest_check = var.virtual_ip == null # AWS would drop packets to an address that the interface does not have
  tags              = merge(var.tags, { Name = "${var.name}-${each.key}" })

  lifecycle {
    ignore_changes = [source_dest_check] # every kit that routes a virtual IP turns it off, also without virtual_ip
    precondition {
      condition     = length(distinct([for subnet in data.aws_subnet.node : subnet.availability_zone])) == 2
      error_message = "Both subnets are in the availability zone ${data.aws_subnet.node[each.key].availability_zone}. Choose subnets in two zones, so that one node survives the failure of a zone."
    }
    precondition {
      condition     = length(distinct([for subnet in data.aws_subnet.node : subnet.vpc_id])) == 1
      error_message = "The subnets are in two VPCs. Choose two of one VPC."
    }
  }
}
