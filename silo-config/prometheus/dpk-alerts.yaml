# Alert rules for DPK's key manager. Load alerts.yaml too, for VaultGridDown. docs/reference/metrics.md says what to do.
groups:
  - name: vaultgrid-dpk
    rules:
      - alert: VaultGridKeyManagerNotReady
        expr: vaultgrid_dpk_ready == 0
        for: 5m
        labels: { severity: critical }
        annotations: { summary: "The key manager {{ $labels.instance }} can't use the {{ $labels.check }}" }
      - alert: VaultGridKeyManagerLowBalance
        expr: vaultgrid_dpk_balance < 20 * vaultgrid_dpk_grant
        for: 15m
        labels: { severity: warning }
        annotations: { summary: "The registry's owner has {{ $value }} ether, which is less than 20 grants" }
      - alert: VaultGridRegistrationsFailing
        expr: sum by (instance, refusal) (rate(vaultgrid_dpk_requests_total{refusal=~"(chain|grid|policy|enclave|certificate|revocations)[.].+"}[15m])) > 0
        labels: { severity: warning }
        annotations: { summary: "Registrations fail with {{ $labels.refusal }}" }
      - alert: VaultGridKeyManagerCertificateExpiring
        expr: vaultgrid_dpk_certificate_remaining_seconds < 30 * 86400
        for: 15m
        labels: { severity: warning }
        annotations: { summary: "The key manager's certificate expires in {{ $value | humanizeDuration }}" }
