---
extends: default
rules:
  line-length: {max: 160, ignore: /monitoring/} # a rule of Prometheus has its query and its text on one line each
  document-start: disable
  comments: {min-spaces-from-content: 1}
  braces: {max-spaces-inside: 1}
  truthy: {check-keys: false} # "on" in a workflow
