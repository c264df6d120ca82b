output "login" {
  description = "The command that logs you in on each node."
  value       = { for node, region in var.regions : node => "aws ssm start-session --region ${region} --target ${aws_instance.node[node].id}" }
}

output "first_commands" {
  description = "Commands to run once, as root on one of the nodes: they set up the virtual IP."
  value       = <<-END
    ark resource create address --kit ip-address --param ip=${var.virtual_ip} --param interface=lo
    ark resource create vip --kit cross-region-tgw --param vip=${var.virtual_ip} --param regions=${join(",", values(var.regions))} \
      --param node-tag=${local.node_tag} --param create-missing=true --param ports=${join(",", var.service_ports)}
    ark resource depend vip address
  END
}

output "role_name" {
  description = "The role of the nodes, for the policies of more kits."
  value       = aws_iam_role.node.name
}
