# What a node needs while the other node's region is lost.

# The third vote: one object, which the first node makes.
resource "aws_s3_bucket" "store" {
  bucket_prefix = "${var.name}-ark-"
  force_destroy = true
}

locals {
  store_key = "ark/${var.name}"
}

# The cluster key. AWS makes it, and Terraform passes it on without writing it down: it is in no plan, state, user data or log.
ephemeral "aws_secretsmanager_random_password" "cluster_key" {
  password_length     = 64
  exclude_punctuation = true
}

resource "aws_ssm_parameter" "cluster_key" {
  name             = "/ark/${var.name}/cluster-key"
  type             = "SecureString"
  value_wo         = ephemeral.aws_secretsmanager_random_password.cluster_key.random_password
  value_wo_version = 1
  lifecycle {
    ignore_changes = [key_id, tier, value_wo_version] # an update would write another key, or none
  }
}
