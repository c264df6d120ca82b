---
name: AWS record
description: Send what a drill or the doctor has measured in your AWS account
title: "AWS record: "
body:
  - type: markdown
    attributes:
      value: >
        The AWS kits are tested against a simulation, so every record from a real account helps, a clean one too.
        The record names no account, resource or address. Read it before you send it: this issue is public.
  - type: textarea
    id: record
    attributes:
      label: Record
      description: >
        The output of `ark drill report --aws`, or the part of `ark doctor --aws FILE` that names no account.
      render: text
    validations:
      required: true
  - type: textarea
    id: setup
    attributes:
      label: Set-up
      description: >
        Which guide did you follow? Do the nodes reach AWS through a NAT gateway, interface endpoints or a proxy?
  - type: textarea
    id: clients
    attributes:
      label: What clients saw
      description: Did anything differ from the drill's report?
