# Each region has its own way to AWS: a takeover must not need the lost region.
# The route tables have no route blocks. With one, each apply would delete the route to the virtual IP.

data "aws_availability_zones" "all" {
  for_each = var.regions
  region   = each.value
  state    = "available"

  filter {
    name   = "opt-in-status" # no Local Zones
    values = ["opt-in-not-required"]
  }
}

resource "aws_vpc" "this" {
  for_each             = var.regions
  region               = each.value
  cidr_block           = "10.${index(local.nodes, each.key) + 1}.0.0/16"
  enable_dns_hostnames = true
  tags                 = { Name = var.name }
}

resource "aws_internet_gateway" "this" {
  for_each = var.regions
  region   = each.value
  vpc_id   = aws_vpc.this[each.key].id
  tags     = { Name = var.name }
}

resource "aws_subnet" "public" {
  for_each          = var.regions
  region            = each.value
  vpc_id            = aws_vpc.this[each.key].id
  availability_zone = data.aws_availability_zones.all[each.key].names[0]
  cidr_block        = cidrsubnet(aws_vpc.this[each.key].cidr_block, 8, 101)
  tags              = { Name = "${var.name}-public" }

  lifecycle {
    ignore_changes = [availability_zone] # the list of zones may change
  }
}

resource "aws_route_table" "public" {
  for_each = var.regions
  region   = each.value
  vpc_id   = aws_vpc.this[each.key].id
  tags     = { Name = "${var.name}-public" }
}

resource "aws_route_table_association" "public" {
  for_each       = var.regions
  region         = each.value
  subnet_id      = aws_subnet.public[each.key].id
  route_table_id = aws_route_table.public[each.key].id
}

resource "aws_route" "internet" {
  for_each               = var.regions
  region                 = each.value
  route_table_id         = aws_route_table.public[each.key].id
  destination_cidr_block = "0.0.0.0/0"
  gateway_id             = aws_internet_gateway.this[each.key].id
}

resource "aws_eip" "nat" {
  for_each = var.regions
  region   = each.value
  domain   = "vpc"
  tags     = { Name = "${var.name}-nat" }
}

resource "aws_nat_gateway" "this" {
  for_each      = var.regions
  region        = each.value
  subnet_id     = aws_subnet.public[each.key].id
  allocation_id = aws_eip.nat[each.key].id
  tags          = { Name = var.name }
  depends_on    = [aws_route.internet]
}

resource "aws_subnet" "private" {
  for_each          = var.regions
  region            = each.value
  vpc_id            = aws_vpc.this[each.key].id
  availability_zone = aws_subnet.public[each.key].availability_zone
  cidr_block        = cidrsubnet(aws_vpc.this[each.key].cidr_block, 8, 1)
  tags              = { Name = "${var.name}-private" }
}

resource "aws_route_table" "private" {
  for_each = var.regions
  region   = each.value
  vpc_id   = aws_vpc.this[each.key].id
  tags     = { Name = "${var.name}-private" }
}

resource "aws_route_table_association" "private" {
  for_each       = var.regions
  region         = each.value
  subnet_id      = aws_subnet.private[each.key].id
  route_table_id = aws_route_table.private[each.key].id
}

resource "aws_route" "nat" {
  for_each               = var.regions
  region                 = each.value
  route_table_id         = aws_route_table.private[each.key].id
  destination_cidr_block = "0.0.0.0/0"
  nat_gateway_id         = aws_nat_gateway.this[each.key].id
}
