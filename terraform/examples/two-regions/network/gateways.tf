# Each gateway uses its default route table, which learns the block of its own VPC.

resource "aws_ec2_transit_gateway" "this" {
  for_each        = var.regions
  region          = each.value
  amazon_side_asn = 64512 + index(local.nodes, each.key)
  tags            = { Name = var.name }
}

# An attachment serves only the zones in which it has a subnet. Add one for each further zone with clients.
resource "aws_ec2_transit_gateway_vpc_attachment" "this" {
  for_each           = var.regions
  region             = each.value
  transit_gateway_id = aws_ec2_transit_gateway.this[each.key].id
  vpc_id             = aws_vpc.this[each.key].id
  subnet_ids         = [aws_subnet.private[each.key].id]
}

resource "aws_ec2_transit_gateway_peering_attachment" "this" {
  region                  = var.regions[local.nodes[0]]
  transit_gateway_id      = aws_ec2_transit_gateway.this[local.nodes[0]].id
  peer_region             = var.regions[local.nodes[1]]
  peer_transit_gateway_id = aws_ec2_transit_gateway.this[local.nodes[1]].id
}

resource "aws_ec2_transit_gateway_peering_attachment_accepter" "this" {
  region                        = var.regions[local.nodes[1]]
  transit_gateway_attachment_id = aws_ec2_transit_gateway_peering_attachment.this.id
}

# A peering propagates no routes.
resource "aws_ec2_transit_gateway_route" "peer" {
  for_each                       = var.regions
  region                         = each.value
  transit_gateway_route_table_id = aws_ec2_transit_gateway.this[each.key].association_default_route_table_id
  destination_cidr_block         = aws_vpc.this[local.peer[each.key]].cidr_block
  transit_gateway_attachment_id  = aws_ec2_transit_gateway_peering_attachment_accepter.this.id
}

resource "aws_route" "private_to_peer" {
  for_each               = var.regions
  region                 = each.value
  route_table_id         = aws_route_table.private[each.key].id
  destination_cidr_block = aws_vpc.this[local.peer[each.key]].cidr_block
  transit_gateway_id     = aws_ec2_transit_gateway_vpc_attachment.this[each.key].transit_gateway_id
}

resource "aws_route" "public_to_peer" {
  for_each               = var.regions
  region                 = each.value
  route_table_id         = aws_route_table.public[each.key].id
  destination_cidr_block = aws_vpc.this[local.peer[each.key]].cidr_block
  transit_gateway_id     = aws_ec2_transit_gateway_vpc_attachment.this[each.key].transit_gateway_id
}
