# Alert rules for Generic ARK. Each description ends with the command to type next.
# Every node reports what its cluster has agreed on, so the rules combine the nodes: there is one alert, not one from each.
# docs/operate/monitoring.md explains how to use this file. To test it: promtool test rules prometheus-rules-test.yml
groups:
  - name: ark-services
    rules:
      - alert: ArkServiceDown
        expr: |
          max by (cluster, hierarchy) (ark_hierarchy_in_service) == 0
            and max by (cluster, hierarchy) (ark_hierarchy_wanted) == 1
            unless max by (cluster, hierarchy) (ark_hierarchy_parts_down) > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.hierarchy }} is not in service'
          description: 'Cluster {{ $labels.cluster }} has not had {{ $labels.hierarchy }} in service for a minute. Next: ark why {{ $labels.hierarchy }}'

      - alert: ArkServiceRunsInPart
        expr: max by (cluster, hierarchy) (ark_hierarchy_parts_down) > 0
        for: 1m
        labels:
          severity: critical
        annotations:
          summary: '{{ $labels.hierarchy }} runs only in part'
          description: 'In cluster {{ $labels.cluster }}, a part of {{ $labels.hierarchy }} has failed and is retried. Next: ark why {{ $labels.hierarchy }}'

      - alert: ArkServicePartlyStopped
        expr: |
          max by (cluster, hierarchy) (ark_hierarchy_serving) == 0
            and max by (cluster, hierarchy) (ark_hierarchy_in_service) == 1
        for: 15m
        labels:
          severity: info
        annotations:
          summary: '{{ $labels.hierarchy }} is stopped, but other parts of its service run'
          description: 'Clients of cluster {{ $labels.cluster }} may reach an address that nothing answers on. Next: ark why {{ $labels.hierarchy }}'

      - alert: ArkServiceWarning
        expr: max by (cluster, resource) (ark_resource_state{state="ISU"}) == 1
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.resource }} is in service with a warning'
          description: 'Its last checks in cluster {{ $labels.cluster }} found something that an operator should see. Next: ark resource check {{ $labels.resource }}'

      - alert: ArkServiceUnprotected
        expr: max by (cluster, hierarchy) (ark_hierarchy_unprotected) == 1
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.hierarchy }} is unprotected'
          description: 'It runs in cluster {{ $labels.cluster }}, but ark was stopped on its node: no other node takes it over if that machine fails. Next: ark why {{ $labels.hierarchy }}'

      - alert: ArkFailover
        expr: max by (cluster, hierarchy) (increase(ark_operation_duration_seconds_count{kind="failover"}[10m])) > 0
        labels:
          severity: info
        annotations:
          summary: '{{ $labels.hierarchy }} has failed over'
          description: 'Cluster {{ $labels.cluster }} moved it to another node after a failure. Next: ark history --tag {{ $labels.hierarchy }}'

      - alert: ArkServiceFailedOnNode
        expr: max by (cluster, hierarchy) (ark_hierarchy_failed_nodes) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.hierarchy }} has failed on {{ $value }} of the nodes'
          description: 'Cluster {{ $labels.cluster }} does not try it there again until an operator clears the failure. Next: ark why {{ $labels.hierarchy }}'

      - alert: ArkTakeoverWouldFail
        expr: max by (cluster, resource, node) (ark_restore_problems{severity="error"}) > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.node }} could not take over {{ $labels.resource }}'
          description: 'A preflight in cluster {{ $labels.cluster }} found what would fail there. Next, on {{ $labels.node }}: ark doctor'

  - name: ark-protection
    rules:
      - alert: ArkNoQuorum
        expr: max by (cluster) (ark_quorum) == 0
        for: 30s
        labels:
          severity: critical
        annotations:
          summary: 'Cluster {{ $labels.cluster }} has no quorum'
          description: 'No node reaches a majority of the voters, so all services are stopped. Next: ark cluster quorum'

      - alert: ArkNodeWithoutQuorum
        expr: |
          max by (cluster, node) (ark_quorum) == 0
            and on (cluster) max by (cluster) (ark_quorum) == 1
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.node }} is cut off from cluster {{ $labels.cluster }}'
          description: 'It runs, but does not reach a majority of the voters. Next, on {{ $labels.node }}: ark cluster quorum'

      - alert: ArkNodeLost
        expr: max by (cluster, node) (ark_node_state{state="lost"}) == 1
        for: 1m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.node }} is lost'
          description: 'The other nodes of cluster {{ $labels.cluster }} do not hear it, and have taken over its services. Next: ark why {{ $labels.node }}'

      - alert: ArkNodeMissing
        expr: max by (cluster, node) (ark_node_state{state=~"absent|stopped|leaving|suspected"}) == 1
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.node }} does not take part in cluster {{ $labels.cluster }}'
          description: 'Until it does, the cluster survives fewer failures. Next: ark why {{ $labels.node }}'

      - alert: ArkStoreUnusable
        expr: count by (cluster) (max by (cluster, node) (ark_store_vote) == 0 and max by (cluster, node) (ark_quorum) == 1)
        for: 2m
        labels:
          severity: warning
        annotations:
          summary: 'Cluster {{ $labels.cluster }} cannot count on its store'
          description: '{{ $value }} of its nodes would not get the third vote. If a node fails now, the services may stop. Next: ark status'

      - alert: ArkNodeNotScraped
        expr: up{job="ark"} == 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: 'Prometheus gets no metrics from {{ $labels.instance }}'
          description: 'ark does not run there, or its port cannot be reached. Next, on that machine: ark status'

      - alert: ArkMetricsFileOld
        expr: time() - node_textfile_mtime_seconds{file=~"(.*/)?ark[^/]*[.]prom"} > 120
        labels:
          severity: warning
        annotations:
          summary: 'The metrics of ark on {{ $labels.instance }} are old'
          description: 'ark has not written {{ $labels.file }} for two minutes, and node_exporter still reports it. Next, on that machine: ark status'

      - alert: ArkNodeProblem
        expr: max by (cluster, node) (ark_node_problems{severity="error"}) > 0
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: '{{ $labels.node }} has a problem'
          description: 'ark has found {{ $value }} on this machine of cluster {{ $labels.cluster }}. Next: ark node show {{ $labels.node }}'

      # Every problem of ark status, also of a kind that has no rule here. What follows from maintenance or a drain does not count.
      - alert: ArkProblem
        expr: max by (cluster) (ark_problems_unplanned) > 0 or max by (cluster) (ark_node_problems) > 0
        for: 15m
        labels:
          severity: warning
        annotations:
          summary: 'Cluster {{ $labels.cluster }} has a problem'
          description: 'Its status has not been ok for 15 minutes. Next: ark status'

      - alert: ArkLeaseExpired
        expr: max by (cluster, node) (increase(ark_lease_expirations_total[15m])) > 0
        labels:
          severity: warning
        annotations:
          summary: 'The lease of {{ $labels.node }} has run out'
          description: 'It stopped its services, because it did not reach a majority of cluster {{ $labels.cluster }} in time: its machine or the network was too slow. Next: ark why {{ $labels.node }}'

      - alert: ArkPathDown
        expr: |
          count by (cluster, path) (
            ark_heartbeat_path_up == 0
              and on (cluster, peer) label_replace(
                max by (cluster, node) (ark_node_state{state=~"online|standby|maintenance"}) == 1,
                "peer", "$1", "node", "(.*)")
          )
        for: 5m
        labels:
          severity: warning
        annotations:
          summary: 'Communication path {{ $labels.path }} of cluster {{ $labels.cluster }} is interrupted'
          description: 'Nodes that run do not hear each other on this path. If the other paths fail, too, services move. Next: ark status'

      - alert: ArkHeartbeatLoss
        expr: |
          max by (cluster, path) (
            1 - rate(ark_heartbeat_received_total[5m])
                * on (cluster, node) group_left () max by (cluster, node) (ark_heartbeat_interval_seconds) / 2
              and ark_heartbeat_path_up == 1
          ) > 0.1
        for: 10m
        labels:
          severity: warning
        annotations:
          summary: 'Communication path {{ $labels.path }} of cluster {{ $labels.cluster }} loses heartbeats'
          description: '{{ $value | humanizePercentage }} are lost between two of the nodes. Next: ark node list'

  - name: ark-unfinished
    rules:
      - alert: ArkNodeInMaintenance
        expr: max by (cluster, node, state) (ark_node_state{state=~"standby|maintenance"}) == 1
        for: 1d
        labels:
          severity: info
        annotations:
          summary: '{{ $labels.node }} has been {{ if eq $labels.state "standby" }}drained{{ else }}in maintenance{{ end }} for a day'
          description: 'It takes over no services of cluster {{ $labels.cluster }}. Next: {{ if eq $labels.state "standby" }}ark node resume {{ $labels.node }}{{ else }}ark node maintenance {{ $labels.node }} off{{ end }}'

      - alert: ArkResourceInMaintenance
        expr: min by (cluster, resource) (ark_resource_monitored) == 0
        for: 1d
        labels:
          severity: info
        annotations:
          summary: '{{ $labels.resource }} has been in maintenance for a day'
          description: 'Cluster {{ $labels.cluster }} neither checks nor moves it. Next: ark resource maintenance {{ $labels.resource }} off'

      - alert: ArkUpgradeUnfinished
        expr: max by (cluster) (ark_upgrade_unfinished) == 1
        for: 1d
        labels:
          severity: info
        annotations:
          summary: 'The upgrade of cluster {{ $labels.cluster }} is not finished'
          description: 'For a day, its nodes have had different versions, or the upgrade was not ended. Next: ark status'
