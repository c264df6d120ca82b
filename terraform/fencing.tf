# As `ark kit iam ec2-fencing` prints it, for these two instances.

resource "aws_iam_role_policy" "fencing" {
  count = var.fencing == "off" ? 0 : 1
  name  = "fencing"
  role  = aws_iam_role.node.id
  policy = jsonencode({
    Version = "2012-10-17"
    Statement = [
      {
        Sid      = "Look"
        Effect   = "Allow"
        Action   = ["ec2:DescribeInstanceAttribute", "ec2:DescribeInstances", "ec2:DescribeVolumes"]
        Resource = "*"
      },
      {
        Sid      = "Fence"
        Effect   = "Allow"
        Action   = ["ec2:StartInstances", "ec2:StopInstances"]
        Resource = [for node in local.nodes : aws_instance.node[node].arn]
      },
      {
        Sid      = "ExamineKey"
        Effect   = "Allow"
        Action   = ["kms:DescribeKey", "kms:GetKeyPolicy"]
        Resource = coalesce(var.kms_key_arn, "arn:${local.partition}:kms:${local.region}:${data.aws_caller_identity.this.account_id}:key/*")
      },
      {
        Sid      = "Examine"
        Effect   = "Allow"
        Action   = "iam:SimulatePrincipalPolicy"
        Resource = aws_iam_role.node.arn
      },
    ]
  })
}

# To start an instance again, EC2 uses the key of its disk with the caller's permissions.
resource "aws_iam_role_policy" "fencing_key" {
  count = var.fencing == "off" || var.kms_key_arn == null ? 0 : 1
  name  = "fencing-key"
  role  = aws_iam_role.node.id
  policy = jsonencode({
    Version = "2012-10-17"
    Statement = [{
      Sid       = "UseKey"
      Effect    = "Allow"
      Action    = "kms:CreateGrant"
      Resource  = var.kms_key_arn
      Condition = { Bool = { "kms:GrantIsForAWSResource" = "true" } }
    }]
  })
}
