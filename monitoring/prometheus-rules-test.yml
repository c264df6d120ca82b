# promtool test rules prometheus-rules-test.yml
# Three nodes report the same facts about the cluster; each alert comes once.
rule_files:
  - prometheus-rules.yml
evaluation_interval: 30s

tests:
  - name: nothing is wrong
    interval: 30s
    input_series:
      - { series: 'up{job="ark", instance="a:9405"}', values: '1+0x60' }
      - { series: 'ark_quorum{cluster="shop", node="a", instance="a:9405"}', values: '1+0x60' }
      - { series: 'ark_quorum{cluster="shop", node="b", instance="b:9405"}', values: '1+0x60' }
      - { series: 'ark_node_state{cluster="shop", node="a", state="online", instance="a:9405"}', values: '1+0x60' }
      - { series: 'ark_node_state{cluster="shop", node="a", state="lost", instance="a:9405"}', values: '0+0x60' }
      - { series: 'ark_node_state{cluster="shop", node="a", state="stopped", instance="a:9405"}', values: '0+0x60' }
      - { series: 'ark_hierarchy_wanted{cluster="shop", hierarchy="web", instance="a:9405"}', values: '1+0x60' }
      - { series: 'ark_hierarchy_in_service{cluster="shop", hierarchy="web", instance="a:9405"}', values: '1+0x60' }
      - { series: 'ark_hierarchy_unprotected{cluster="shop", hierarchy="web", instance="a:9405"}', values: '0+0x60' }
      - { series: 'ark_hierarchy_failed_nodes{cluster="shop", hierarchy="web", instance="a:9405"}', values: '0+0x60' }
      # an operator has stopped this one
      - { series: 'ark_hierarchy_wanted{cluster="shop", hierarchy="old", instance="a:9405"}', values: '0+0x60' }
      - { series: 'ark_hierarchy_in_service{cluster="shop", hierarchy="old", instance="a:9405"}', values: '0+0x60' }
      # a heartbeat and an answer every 250 ms
      - { series: 'ark_heartbeat_received_total{cluster="shop", node="a", peer="b", path="0", instance="a:9405"}', values: '0+240x60' }
      - { series: 'ark_heartbeat_path_up{cluster="shop", node="a", peer="b", path="0", instance="a:9405"}', values: '1+0x60' }
      - { series: 'ark_heartbeat_interval_seconds{cluster="shop", node="a", instance="a:9405"}', values: '0.25+0x60' }
      - { series: 'ark_operation_duration_seconds_count{cluster="shop", node="a", hierarchy="web", kind="failover", instance="a:9405"}', values: '3+0x60' }
      - { series: 'ark_operation_duration_seconds_count{cluster="shop", node="a", hierarchy="web", kind="switchover", instance="a:9405"}', values: '0+1x60' }
      - { series: 'ark_lease_expirations_total{cluster="shop", node="a", instance="a:9405"}', values: '1+0x60' }
      - { series: 'node_textfile_mtime_seconds{file="/var/lib/prometheus/node-exporter/ark.prom", instance="a:9100"}', values: '0+30x60' }
      - { series: 'node_textfile_mtime_seconds{file="/var/lib/prometheus/node-exporter/apt.prom", instance="a:9100"}', values: '0+0x60' }
    alert_rule_test:
      - { eval_time: 29m, alertname: ArkServiceDown }
      - { eval_time: 29m, alertname: ArkServiceUnprotected }
      - { eval_time: 29m, alertname: ArkServiceFailedOnNode }
      - { eval_time: 29m, alertname: ArkFailover }
      - { eval_time: 29m, alertname: ArkNoQuorum }
      - { eval_time: 29m, alertname: ArkNodeWithoutQuorum }
      - { eval_time: 29m, alertname: ArkNodeLost }
      - { eval_time: 29m, alertname: ArkNodeMissing }
      - { eval_time: 29m, alertname: ArkNodeNotScraped }
      - { eval_time: 29m, alertname: ArkLeaseExpired }
      - { eval_time: 29m, alertname: ArkPathDown }
      - { eval_time: 29m, alertname: ArkHeartbeatLoss }
      - { eval_time: 29m, alertname: ArkMetricsFileOld }

  - name: a service that no node has in service is one alert, although three nodes report it
    interval: 30s
    input_series:
      - { series: 'ark_hierarchy_wanted{cluster="shop", hierarchy="web", instance="a:9405"}', values: '1+0x20' }
      - { series: 'ark_hierarchy_wanted{cluster="shop", hierarchy="web", instance="b:9405"}', values: '1+0x20' }
      - { series: 'ark_hierarchy_wanted{cluster="shop", hierarchy="web", instance="c:9405"}', values: '1+0x20' }
      - { series: 'ark_hierarchy_in_service{cluster="shop", hierarchy="web", instance="a:9405"}', values: '1 1 0+0x18' }
      - { series: 'ark_hierarchy_in_service{cluster="shop", hierarchy="web", instance="b:9405"}', values: '1 1 0+0x18' }
      - { series: 'ark_hierarchy_in_service{cluster="shop", hierarchy="web", instance="c:9405"}', values: '1 1 0+0x18' }
    alert_rule_test:
      - { eval_time: 1m30s, alertname: ArkServiceDown }
      - eval_time: 3m
        alertname: ArkServiceDown
        exp_alerts:
          - exp_labels: { severity: critical, cluster: shop, hierarchy: web }
            exp_annotations:
              summary: 'web is not in service'
              description: 'Cluster shop has not had web in service for a minute. Next: ark why web'

  - name: a service that runs in part is not called down
    interval: 30s
    input_series:
      - { series: 'ark_hierarchy_wanted{cluster="shop", hierarchy="web", instance="a:9405"}', values: '1+0x10' }
      - { series: 'ark_hierarchy_in_service{cluster="shop", hierarchy="web", instance="a:9405"}', values: '1 1 0+0x8' }
      - { series: 'ark_hierarchy_parts_down{cluster="shop", hierarchy="web", instance="a:9405"}', values: '0 0 1+0x8' }
    alert_rule_test:
      - { eval_time: 4m, alertname: ArkServiceDown }
      - eval_time: 4m
        alertname: ArkServiceRunsInPart
        exp_alerts:
          - exp_labels: { severity: critical, cluster: shop, hierarchy: web }
            exp_annotations:
              summary: 'web runs only in part'
              description: 'In cluster shop, a part of web has failed and is retried. Next: ark why web'

  - name: a stopped service whose address stays up is no outage, but is reported
    interval: 30s
    input_series:
      - { series: 'ark_hierarchy_wanted{cluster="shop", hierarchy="web", instance="a:9405"}', values: '1+0x40' }
      - { series: 'ark_hierarchy_in_service{cluster="shop", hierarchy="web", instance="a:9405"}', values: '1+0x40' }
      - { series: 'ark_hierarchy_serving{cluster="shop", hierarchy="web", instance="a:9405"}', values: '1 1 0+0x38' }
    alert_rule_test:
      - { eval_time: 19m, alertname: ArkServiceDown }
      - { eval_time: 14m, alertname: ArkServicePartlyStopped }
      - eval_time: 19m
        alertname: ArkServicePartlyStopped
        exp_alerts:
          - exp_labels: { severity: info, cluster: shop, hierarchy: web }
            exp_annotations:
              summary: 'web is stopped, but other parts of its service run'
              description: 'Clients of cluster shop may reach an address that nothing answers on. Next: ark why web'

  - name: a node is lost, its service fails over, and nothing else is said
    interval: 30s
    input_series:
      - { series: 'up{job="ark", instance="a:9405"}', values: '1 1 0+0x18' }
      - { series: 'ark_quorum{cluster="shop", node="a", instance="a:9405"}', values: '1 1 stale' }
      - { series: 'ark_quorum{cluster="shop", node="b", instance="b:9405"}', values: '1+0x20' }
      - { series: 'ark_quorum{cluster="shop", node="c", instance="c:9405"}', values: '1+0x20' }
      - { series: 'ark_node_state{cluster="shop", node="a", state="lost", instance="b:9405"}', values: '0 0 1+0x18' }
      - { series: 'ark_node_state{cluster="shop", node="a", state="lost", instance="c:9405"}', values: '0 0 1+0x18' }
      - { series: 'ark_node_state{cluster="shop", node="a", state="online", instance="b:9405"}', values: '1 1 0+0x18' }
      - { series: 'ark_heartbeat_path_up{cluster="shop", node="b", peer="a", path="0", instance="b:9405"}', values: '1 1 0+0x18' }
      - { series: 'ark_heartbeat_path_up{cluster="shop", node="b", peer="c", path="0", instance="b:9405"}', values: '1+0x20' }
      - { series: 'ark_operation_duration_seconds_count{cluster="shop", node="b", hierarchy="web", kind="failover", instance="b:9405"}', values: '0 0 1+0x18' }
      - { series: 'ark_operation_duration_seconds_count{cluster="shop", node="c", hierarchy="web", kind="failover", instance="c:9405"}', values: '5 5 6+0x18' }
    alert_rule_test:
      - eval_time: 3m
        alertname: ArkNodeLost
        exp_alerts:
          - exp_labels: { severity: warning, cluster: shop, node: a }
            exp_annotations:
              summary: 'a is lost'
              description: 'The other nodes of cluster shop do not hear it, and have taken over its services. Next: ark why a'
      - eval_time: 3m
        alertname: ArkFailover
        exp_alerts:
          - exp_labels: { severity: info, cluster: shop, hierarchy: web }
            exp_annotations:
              summary: 'web has failed over'
              description: 'Cluster shop moved it to another node after a failure. Next: ark history --tag web'
      - eval_time: 7m
        alertname: ArkNodeNotScraped
        exp_alerts:
          - exp_labels: { severity: warning, job: ark, instance: 'a:9405' }
            exp_annotations:
              summary: 'Prometheus gets no metrics from a:9405'
              description: 'ark does not run there, or its port cannot be reached. Next, on that machine: ark status'
      - { eval_time: 9m, alertname: ArkNoQuorum }
      - { eval_time: 9m, alertname: ArkNodeWithoutQuorum }
      - { eval_time: 9m, alertname: ArkPathDown }

  - name: no node has quorum
    interval: 30s
    input_series:
      - { series: 'ark_quorum{cluster="shop", node="a", instance="a:9405"}', values: '0+0x20' }
      - { series: 'ark_quorum{cluster="shop", node="b", instance="b:9405"}', values: '0+0x20' }
      - { series: 'ark_quorum{cluster="other", node="d", instance="d:9405"}', values: '1+0x20' }
    alert_rule_test:
      - eval_time: 5m
        alertname: ArkNoQuorum
        exp_alerts:
          - exp_labels: { severity: critical, cluster: shop }
            exp_annotations:
              summary: 'Cluster shop has no quorum'
              description: 'No node reaches a majority of the voters, so all services are stopped. Next: ark cluster quorum'
      - { eval_time: 5m, alertname: ArkNodeWithoutQuorum }

  - name: one node is cut off
    interval: 30s
    input_series:
      - { series: 'ark_quorum{cluster="shop", node="a", instance="a:9405"}', values: '0+0x20' }
      - { series: 'ark_quorum{cluster="shop", node="b", instance="b:9405"}', values: '1+0x20' }
      - { series: 'ark_lease_expirations_total{cluster="shop", node="a", instance="a:9405"}', values: '0 0 1+0x18' }
    alert_rule_test:
      - eval_time: 5m
        alertname: ArkNodeWithoutQuorum
        exp_alerts:
          - exp_labels: { severity: warning, cluster: shop, node: a }
            exp_annotations:
              summary: 'a is cut off from cluster shop'
              description: 'It runs, but does not reach a majority of the voters. Next, on a: ark cluster quorum'
      - eval_time: 5m
        alertname: ArkLeaseExpired
        exp_alerts:
          - exp_labels: { severity: warning, cluster: shop, node: a }
            exp_annotations:
              summary: 'The lease of a has run out'
              description: 'It stopped its services, because it did not reach a majority of cluster shop in time: its machine or the network was too slow. Next: ark why a'
      - { eval_time: 5m, alertname: ArkNoQuorum }

  - name: a resource has a warning, could not move, and has failed on a node
    interval: 1m
    input_series:
      - { series: 'ark_resource_state{cluster="shop", hierarchy="web", resource="vip", state="ISU", instance="a:9405"}', values: '1+0x30' }
      - { series: 'ark_resource_state{cluster="shop", hierarchy="web", resource="vip", state="ISU", instance="b:9405"}', values: '1+0x30' }
      - { series: 'ark_restore_problems{cluster="shop", resource="vip", node="b", severity="error", instance="a:9405"}', values: '2+0x30' }
      - { series: 'ark_restore_problems{cluster="shop", resource="vip", node="c", severity="warning", instance="a:9405"}', values: '1+0x30' }
      - { series: 'ark_hierarchy_failed_nodes{cluster="shop", hierarchy="web", instance="a:9405"}', values: '1+0x30' }
      - { series: 'ark_hierarchy_unprotected{cluster="shop", hierarchy="db", instance="a:9405"}', values: '1+0x30' }
      - { series: 'ark_node_problems{cluster="shop", node="a", severity="error", instance="a:9405"}', values: '3+0x30' }
    alert_rule_test:
      - eval_time: 20m
        alertname: ArkServiceWarning
        exp_alerts:
          - exp_labels: { severity: warning, cluster: shop, resource: vip }
            exp_annotations:
              summary: 'vip is in service with a warning'
              description: 'Its last checks in cluster shop found something that an operator should see. Next: ark resource check vip'
      - eval_time: 20m
        alertname: ArkTakeoverWouldFail
        exp_alerts:
          - exp_labels: { severity: warning, cluster: shop, resource: vip, node: b }
            exp_annotations:
              summary: 'b could not take over vip'
              description: 'A preflight in cluster shop found what would fail there. Next, on b: ark doctor'
      - eval_time: 20m
        alertname: ArkServiceFailedOnNode
        exp_alerts:
          - exp_labels: { severity: warning, cluster: shop, hierarchy: web }
            exp_annotations:
              summary: 'web has failed on 1 of the nodes'
              description: 'Cluster shop does not try it there again until an operator clears the failure. Next: ark why web'
      - eval_time: 20m
        alertname: ArkServiceUnprotected
        exp_alerts:
          - exp_labels: { severity: warning, cluster: shop, hierarchy: db }
            exp_annotations:
              summary: 'db is unprotected'
              description: 'It runs in cluster shop, but ark was stopped on its node: no other node takes it over if that machine fails. Next: ark why db'
      - eval_time: 20m
        alertname: ArkNodeProblem
        exp_alerts:
          - exp_labels: { severity: warning, cluster: shop, node: a }
            exp_annotations:
              summary: 'a has a problem'
              description: 'ark has found 3 on this machine of cluster shop. Next: ark node show a'

  - name: a path is interrupted in both directions, and another one loses a quarter
    interval: 30s
    input_series:
      - { series: 'ark_node_state{cluster="shop", node="a", state="online", instance="a:9405"}', values: '1+0x60' }
      - { series: 'ark_node_state{cluster="shop", node="b", state="online", instance="a:9405"}', values: '1+0x60' }
      - { series: 'ark_heartbeat_path_up{cluster="shop", node="a", peer="b", path="1", instance="a:9405"}', values: '0+0x60' }
      - { series: 'ark_heartbeat_path_up{cluster="shop", node="b", peer="a", path="1", instance="b:9405"}', values: '0+0x60' }
      - { series: 'ark_heartbeat_received_total{cluster="shop", node="a", peer="b", path="1", instance="a:9405"}', values: '7+0x60' }
      - { series: 'ark_heartbeat_path_up{cluster="shop", node="a", peer="b", path="0", instance="a:9405"}', values: '1+0x60' }
      - { series: 'ark_heartbeat_received_total{cluster="shop", node="a", peer="b", path="0", instance="a:9405"}', values: '0+180x60' }
      - { series: 'ark_heartbeat_interval_seconds{cluster="shop", node="a", instance="a:9405"}', values: '0.25+0x60' }
    alert_rule_test:
      - eval_time: 20m
        alertname: ArkPathDown
        exp_alerts:
          - exp_labels: { severity: warning, cluster: shop, path: 1 }
            exp_annotations:
              summary: 'Communication path 1 of cluster shop is interrupted'
              description: 'Nodes that run do not hear each other on this path. If the other paths fail, too, services move. Next: ark status'
      - eval_time: 20m
        alertname: ArkHeartbeatLoss
        exp_alerts:
          - exp_labels: { severity: warning, cluster: shop, path: 0 }
            exp_annotations:
              summary: 'Communication path 0 of cluster shop loses heartbeats'
              description: '25% are lost between two of the nodes. Next: ark node list'

  - name: both nodes have lost the vote of the store, which is one alert
    interval: 1m
    input_series:
      - { series: 'ark_quorum{cluster="shop", node="a", instance="a:9405"}', values: '1+0x30' }
      - { series: 'ark_quorum{cluster="shop", node="b", instance="b:9405"}', values: '1+0x30' }
      - { series: 'ark_store_vote{cluster="shop", node="a", instance="a:9405"}', values: '1 0+0x29' }
      - { series: 'ark_store_vote{cluster="shop", node="b", instance="b:9405"}', values: '1 0+0x29' }
      # here the store works: c has its vote, because d is cut off
      - { series: 'ark_quorum{cluster="other", node="c", instance="c:9405"}', values: '1+0x30' }
      - { series: 'ark_quorum{cluster="other", node="d", instance="d:9405"}', values: '0+0x30' }
      - { series: 'ark_store_vote{cluster="other", node="c", instance="c:9405"}', values: '1+0x30' }
      - { series: 'ark_store_vote{cluster="other", node="d", instance="d:9405"}', values: '0+0x30' }
    alert_rule_test:
      - { eval_time: 2m, alertname: ArkStoreUnusable }
      - eval_time: 4m
        alertname: ArkStoreUnusable
        exp_alerts:
          - exp_labels: { severity: warning, cluster: shop }
            exp_annotations:
              summary: 'Cluster shop cannot count on its store'
              description: '2 of its nodes would not get the third vote. If a node fails now, the services may stop. Next: ark status'

  - name: a problem without a rule of its own is one alert when it lasts
    interval: 1m
    input_series:
      - { series: 'ark_problems_unplanned{cluster="shop", instance="a:9405"}', values: '1+0x30' }
      - { series: 'ark_problems_unplanned{cluster="shop", instance="b:9405"}', values: '1+0x30' }
      - { series: 'ark_node_problems{cluster="shop", node="a", severity="warning", instance="a:9405"}', values: '1+0x30' }
      # only the node itself knows of this one
      - { series: 'ark_problems_unplanned{cluster="local", instance="c:9405"}', values: '0+0x30' }
      - { series: 'ark_node_problems{cluster="local", node="c", severity="warning", instance="c:9405"}', values: '1+0x30' }
      # the only standby is drained
      - { series: 'ark_problems{cluster="drained", severity="warning", instance="e:9405"}', values: '1+0x30' }
      - { series: 'ark_problems_unplanned{cluster="drained", instance="e:9405"}', values: '0+0x30' }
      # a node is restarted
      - { series: 'ark_problems_unplanned{cluster="patched", instance="d:9405"}', values: '0+0x9 1+0x9 0+0x10' }
    alert_rule_test:
      - { eval_time: 14m, alertname: ArkProblem }
      - eval_time: 19m
        alertname: ArkProblem
        exp_alerts:
          - exp_labels: { severity: warning, cluster: shop }
            exp_annotations:
              summary: 'Cluster shop has a problem'
              description: 'Its status has not been ok for 15 minutes. Next: ark status'
          - exp_labels: { severity: warning, cluster: local }
            exp_annotations:
              summary: 'Cluster local has a problem'
              description: 'Its status has not been ok for 15 minutes. Next: ark status'
