# The kit creates the routes of the virtual IP, and changes them at each move. Terraform only gives it the rights.

locals {
  arns = { for type in ["route-table", "transit-gateway-route-table", "transit-gateway-attachment", "prefix-list"] : type => [
    for region in values(var.regions) : "arn:${data.aws_partition.this.partition}:ec2:${region}:${data.aws_caller_identity.this.account_id}:${type}/*"
  ] }
}

# As `ark kit iam cross-region-tgw` prints it, for these two regions and interfaces of one account.
resource "aws_iam_role_policy" "virtual_ip" {
  name = "virtual-ip"
  role = aws_iam_role.node.id
  policy = jsonencode({
    Version = "2012-10-17"
    Statement = [
      {
        Sid    = "Look"
        Effect = "Allow"
        Action = [
          "ec2:DescribeNetworkInterfaces", "ec2:DescribeRouteTables", "ec2:DescribeSubnets", "ec2:DescribeVpcs",
          "ec2:DescribeTransitGateways", "ec2:DescribeTransitGatewayAttachments", "ec2:DescribeTransitGatewayPeeringAttachments",
          "ec2:DescribeTransitGatewayRouteTables", "ec2:DescribeTransitGatewayVpcAttachments", "ec2:GetManagedPrefixListEntries",
        ]
        Resource = "*"
      },
      {
        Sid      = "Verify"
        Effect   = "Allow"
        Action   = ["ec2:DescribeNetworkAcls", "ec2:DescribeSecurityGroups", "directconnect:DescribeDirectConnectGatewayAssociations"]
        Resource = "*"
      },
      {
        Sid      = "Search"
        Effect   = "Allow"
        Action   = "ec2:SearchTransitGatewayRoutes"
        Resource = local.arns["transit-gateway-route-table"]
      },
      {
        Sid      = "LeadInVpcs"
        Effect   = "Allow"
        Action   = ["ec2:ReplaceRoute", "ec2:CreateRoute"]
        Resource = local.arns["route-table"]
      },
      {
        Sid      = "LeadInTransitGateways"
        Effect   = "Allow"
        Action   = ["ec2:ReplaceTransitGatewayRoute", "ec2:CreateTransitGatewayRoute", "ec2:ModifyTransitGatewayPrefixListReference"]
        Resource = concat(local.arns["transit-gateway-route-table"], local.arns["transit-gateway-attachment"], local.arns["prefix-list"])
      },
      {
        Sid      = "Accept"
        Effect   = "Allow"
        Action   = "ec2:ModifyNetworkInterfaceAttribute"
        Resource = [for interface in aws_network_interface.node : interface.arn]
      },
    ]
  })
}
