package io.genericark.awssim.model;

import io.genericark.awssim.model.ResourceId.PrefixListId;

/** What a route of a VPC route table is for: a CIDR block, or all entries of a prefix list. */
public sealed interface Destination permits Cidr, PrefixListId {}
