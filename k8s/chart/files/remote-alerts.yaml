# Alert rules for platforms and isolated nodes. Load alerts.yaml too, for VaultGridDown. docs/reference/metrics.md says what to do.
groups:
  - name: vaultgrid-remote
    rules:
      - alert: VaultGridPlatformFailing
        expr: vaultgrid_platform_ready == 0 or sum without (call, refusal) (rate(vaultgrid_platform_calls_total{refusal="grid.unavailable"}[2m])) > 0
        for: 5m
        labels: { severity: critical }
        annotations: { summary: "The platform {{ $labels.instance }} can't use its own files" }
      - alert: VaultGridPlatformCrowded
        expr: vaultgrid_platform_connections / vaultgrid_platform_connections_limit > 0.9
        for: 5m
        labels: { severity: warning }
        annotations: { summary: "The platform {{ $labels.instance }} has used {{ $value | humanizePercentage }} of its connections" }
      - alert: VaultGridIsolatedNodeAbsent
        expr: vaultgrid_platform_node_connected == 0
        for: 5m
        labels: { severity: warning }
        annotations: { summary: "The isolated node {{ $labels.node }} doesn't call the platform {{ $labels.instance }}" }
      - alert: VaultGridIsolatedNodeNotServing
        expr: vaultgrid_platform_node_nonces == 0 and vaultgrid_platform_node_connected == 1
        for: 10m
        labels: { severity: critical }
        annotations: { summary: "The isolated node {{ $labels.node }} is connected and supplies no nonces" }
      - alert: VaultGridIsolatedNodeFault
        expr: vaultgrid_node_fault == 1 or vaultgrid_platform_node_fault == 1
        for: 2m
        labels: { severity: critical }
        annotations: { summary: "The isolated node {{ or $labels.node $labels.instance }} reports a fault" }
      - alert: VaultGridIsolatedNodeStopped
        expr: vaultgrid_node_running == 0
        for: 5m
        labels: { severity: critical }
        annotations: { summary: "The switch of the isolated node {{ $labels.instance }} doesn't run" }
      - alert: VaultGridIsolatedNodeTurnsFailing
        expr: increase(vaultgrid_node_turns_failed_total[15m]) > 3
        labels: { severity: warning }
        annotations: { summary: "The parts of the isolated node {{ $labels.instance }} keep failing" }
      - alert: VaultGridIsolatedNodeLogSetAside
        expr: vaultgrid_node_logs_set_aside > 0
        labels: { severity: warning }
        annotations: { summary: "The isolated node {{ $labels.instance }} has set an audit log aside" }
