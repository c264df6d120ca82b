# The two sides of a replicated disk. They outlive the instances: a replaced node has the data of its predecessor.

locals {
  data_regions = { for node, region in var.regions : node => region if var.data_volume_size != null }
  drbd_port    = 7789
}

resource "aws_ebs_volume" "data" {
  for_each          = local.data_regions
  region            = each.value
  availability_zone = data.aws_subnet.node[each.key].availability_zone
  type              = "gp3"
  size              = var.data_volume_size
  encrypted         = true
  tags              = { Name = "${var.name}-${each.key}-data" }

  lifecycle {
    # The zone is unknown in a plan that must read the subnets again, and that would replace both copies of the data at once.
    ignore_changes = [availability_zone]
  }
}

resource "aws_volume_attachment" "data" {
  for_each    = local.data_regions
  region      = each.value
  volume_id   = aws_ebs_volume.data[each.key].id
  instance_id = aws_instance.node[each.key].id
  device_name = "/dev/sdf"

  # Terraform never takes the disk from a running node. The end of the instance detaches it, and until then AWS refuses to delete it.
  skip_destroy = true
}
