# The two sides of a replicated disk. They outlive the instances: a replaced node has the data of its predecessor.

locals {
  data_nodes = toset(var.data_volume_size == null ? [] : local.nodes)
  drbd_port  = 7789
}

resource "aws_ebs_volume" "data" {
  for_each          = local.data_nodes
  availability_zone = data.aws_subnet.node[each.key].availability_zone
  type              = "gp3"
  size              = var.data_volume_size
  encrypted         = true
  kms_key_id        = var.kms_key_arn
  tags              = merge(var.tags, { Name = "${var.name}-${each.key}-data" })

  lifecycle {
    # Each of these would replace both copies of the data at once. The zone is unknown in a plan that must read the subnets again.
    ignore_changes = [availability_zone, kms_key_id]
  }
}

resource "aws_volume_attachment" "data" {
  for_each    = local.data_nodes
  volume_id   = aws_ebs_volume.data[each.key].id
  instance_id = aws_instance.node[each.key].id
  device_name = "/dev/sdf"

  # Terraform never takes the disk from a running node. The end of the instance detaches it, and until then AWS refuses to delete it.
  skip_destroy = true
}
