# The third vote of two nodes: one object, which the first node makes.

resource "aws_s3_bucket" "store" {
  count         = var.bucket == null ? 1 : 0
  bucket_prefix = "${var.name}-ark-"
  force_destroy = true
  tags          = var.tags
}

locals {
  bucket     = var.bucket == null ? one(aws_s3_bucket.store[*].bucket) : var.bucket
  bucket_arn = "arn:${local.partition}:s3:::${local.bucket}"
  store_key  = "ark/${var.name}"
}
