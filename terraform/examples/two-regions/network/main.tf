# A VPC and a transit gateway in each of two regions, peered. The first node's VPC is 10.1.0.0/16, and the second's 10.2.0.0/16.

terraform {
  required_providers {
    aws = {
      source = "hashicorp/aws"
    }
  }
}

variable "name" {
  description = "Everything that is created has it in its name."
  type        = string
}

variable "regions" {
  description = "The region of each of the two nodes, by the node's name."
  type        = map(string)
}

locals {
  nodes = keys(var.regions)
  peer  = zipmap(local.nodes, reverse(local.nodes))
}

output "subnet_ids" {
  description = "The subnet of each node."
  value       = { for node, subnet in aws_subnet.private : node => subnet.id }
}
