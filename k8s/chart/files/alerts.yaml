# Alert rules for Prometheus. docs/operate/monitoring.md explains each and says what to do.
groups:
  - name: vaultgrid
    rules:
      - alert: VaultGridListsDue
        expr: min by (owner) (vaultgrid_expiry_remaining_seconds{kind="list",stage!="later"})
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "The revocation list of {{ $labels.owner }} expires in {{ $value | humanizeDuration }}"
          description: "Run 'vaultgrid ca routine', for the Root's list with --root-key, then 'vaultgrid grid routine'."
      - alert: VaultGridListsExpiring
        expr: vaultgrid_relay_revocations_remaining_seconds < 2 * 86400 or vaultgrid_enclave_revocations_remaining_seconds < 2 * 86400 or min(vaultgrid_expiry_remaining_seconds{kind="list",stage="urgent",owner!~".*/cluster/.*"})
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "Signing stops in {{ $value | humanizeDuration }} without new revocation lists"
          description: "Run 'vaultgrid ca routine' and 'vaultgrid grid routine' now."
      - alert: VaultGridCertificateExpiring
        expr: min by (owner) (vaultgrid_expiry_remaining_seconds{kind="certificate",stage!="later"}) or vaultgrid_relay_certificate_remaining_seconds < 30 * 86400
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "The certificate of {{ or $labels.owner $labels.instance }} expires in {{ $value | humanizeDuration }}"
          description: "'vaultgrid grid status' says whether it must be renewed, or only fetched with 'vaultgrid grid certificate'."
      - alert: VaultGridCollateralExpiring
        expr: min by (owner) (vaultgrid_expiry_remaining_seconds{kind="tee-collateral",stage!="later"})
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "The TEE collateral of {{ $labels.owner }} expires in {{ $value | humanizeDuration }}"
          description: "Put the maker's current files into the CollateralDirectory of the node's silo."
      - alert: VaultGridDown
        expr: up{job="vaultgrid"} == 0
        for: 2m
        labels: { severity: critical }
        annotations: { summary: "No metrics from {{ $labels.instance }}" }
      - alert: VaultGridNodeDetached
        expr: vaultgrid_enclave_state{phase="detached"} == 1
        for: 5m
        labels: { severity: warning }
        annotations: { summary: "Node {{ $labels.node }} is unreachable" }
      - alert: VaultGridNodeHeld
        expr: vaultgrid_enclave_state{phase="held"} == 1
        for: 5m
        labels: { severity: critical }
        annotations: { summary: "Node {{ $labels.node }} is held and may have been rolled back" }
      - alert: VaultGridKeyMissing
        expr: min by (key) (vaultgrid_safety_spare_holders) < 0
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "Too few nodes hold the key {{ $labels.key }}"
          description: "Start its holders. If they are lost, restore the key from its backup. 'vaultgrid doctor' names them."
      - alert: VaultGridKeyWithoutSpare
        expr: min by (key) (vaultgrid_safety_spare_holders) == 0
        for: 15m
        labels: { severity: critical }
        annotations:
          summary: "The key {{ $labels.key }} can lose no more holders"
          description: "'vaultgrid doctor' says which holders don't count, and what to do."
      - alert: VaultGridKeyWithoutBackup
        expr: min by (key) (vaultgrid_safety_backup_tested) == 0
        for: 1h
        labels: { severity: warning }
        annotations:
          summary: "The key {{ $labels.key }} has no tested backup for its policy in force"
          description: "Run 'vaultgrid key backup', and test it with 'vaultgrid key backup verify'."
      - alert: VaultGridKeyFrozen
        expr: max by (key) (vaultgrid_safety_freezes) > 0
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "The key {{ $labels.key }}, or one of its clients, is frozen"
          description: "'vaultgrid key show' says who froze it and why."
      - alert: VaultGridKeySafetyUnknown
        expr: min(vaultgrid_safety_age_seconds) > 600
        for: 1m
        labels: { severity: critical }
        annotations:
          summary: "The safety of the keys is no longer judged, so a lost holder would raise no alert"
          description: "Run 'vaultgrid doctor', and read the silos' logs."
      - alert: VaultGridLimitNearlyUsed
        expr: max by (key, total) (vaultgrid_limits_used) >= 0.8
        for: 1m
        labels: { severity: warning }
        annotations:
          summary: "Key {{ $labels.key }} has spent 80 % or more of its total of {{ $labels.total }}"
          description: "Run 'vaultgrid key limits'. Freeze the key if you don't know these payments."
      - alert: VaultGridSiteUnreachable
        expr: min by (site) (vaultgrid_site_reachable) == 0
        for: 5m
        labels: { severity: warning }
        annotations: { summary: "Site {{ $labels.site }} is unreachable" }
      - alert: VaultGridJobStalled
        expr: vaultgrid_job_success_age_seconds > 2 * vaultgrid_job_interval_seconds
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "Background job {{ $labels.name }} on {{ $labels.instance }} has not succeeded for {{ $value | humanizeDuration }}"
          description: "Search that process's log for event 7361, or 5021 for a database outage."
      - alert: VaultGridRefusingWork
        expr: sum by (code) (rate(vaultgrid_relay_refusals_total{code=~"grid.unavailable|grid.overloaded"}[5m])) > 0
        for: 10m
        labels: { severity: critical }
        annotations: { summary: "Callers get {{ $labels.code }}" }
      - alert: VaultGridChainTrouble
        expr: sum by (code) (rate(vaultgrid_relay_refusals_total{code=~"chain.unavailable|chain.disputed|chain.proof"}[5m])) > 0
        for: 10m
        labels: { severity: warning }
        annotations: { summary: "Blockchain nodes cause {{ $labels.code }}" }
      - alert: VaultGridFinalPaymentLost
        expr: max(vaultgrid_wallet_alarms) > 0
        labels: { severity: critical }
        annotations: { summary: "A reorganisation undid final payments of {{ $value }} accounts" }
      - alert: VaultGridWalletHeld
        expr: max(vaultgrid_wallet_held) > 0
        for: 1m
        labels: { severity: critical }
        annotations: { summary: "An account waits for its ledger, and pays nothing" }
      - alert: VaultGridWebhookDisabled
        expr: max(vaultgrid_webhooks_disabled) > 0
        labels: { severity: warning }
        annotations: { summary: "{{ $value }} webhooks are disabled, and get no events" }
      - alert: VaultGridDepositsStopped
        expr: max by (chain) (vaultgrid_deposits_alarms) > 0
        labels: { severity: critical }
        annotations: { summary: "A final block of {{ $labels.chain }} was lost, and no deposit is credited" }
      - alert: VaultGridDepositsLag
        expr: min by (chain) (vaultgrid_deposits_lag_seconds) > 600
        labels: { severity: warning }
        annotations: { summary: "The watcher of {{ $labels.chain }} has been behind for 10 minutes" }
      - alert: VaultGridDepositsUntraced
        expr: max by (chain) (vaultgrid_deposits_untraced) > 0
        labels: { severity: warning }
        annotations: { summary: "{{ $value }} blocks of {{ $labels.chain }} can't be read whole, so deposits may be missing" }
      - alert: VaultGridDepositsDiffer
        expr: max by (chain) (delta(vaultgrid_deposits_differences[1h])) > 0
        labels: { severity: warning }
        annotations: { summary: "Balances on {{ $labels.chain }} contradict what its blocks are said to pay" }
      - alert: VaultGridDepositsHeld
        expr: max by (chain) (vaultgrid_deposits_held) > 0
        labels: { severity: warning }
        annotations: { summary: "Deposits of a token on {{ $labels.chain }} wait for its decimals" }
      - alert: VaultGridScreenerSilent
        expr: max by (key) (vaultgrid_screening_silence_seconds) > 300
        labels: { severity: critical }
        annotations: { summary: "The screener of {{ $labels.key }} has left a case unanswered for {{ $value | humanizeDuration }}" }
      - alert: VaultGridCaseOverdue
        expr: max by (key) (vaultgrid_screening_oldest_seconds) > 4 * 3600
        labels: { severity: warning }
        annotations: { summary: "A case of {{ $labels.key }} has waited for {{ $value | humanizeDuration }}" }
      - alert: VaultGridBooksUnbalanced
        expr: max(vaultgrid_wallet_unexplained) > 0
        labels: { severity: critical }
        annotations: { summary: "The books of {{ $value }} accounts differ from the chain" }
      - alert: VaultGridReconciliationOverdue
        expr: max(vaultgrid_wallet_reconciliations_overdue) > 0
        labels: { severity: warning }
        annotations: { summary: "{{ $value }} reconciliations have not finished in six hours" }
      - alert: VaultGridSlow
        expr: histogram_quantile(0.99, sum by (le) (rate(vaultgrid_requests_execution_duration_seconds_bucket{action="sign"}[5m]))) > 2
        for: 15m
        labels: { severity: warning }
        annotations: { summary: "The slowest signatures take {{ $value | humanizeDuration }}" }
      - alert: VaultGridSuspiciousRequests
        expr: sum(increase(vaultgrid_enclave_refusals_total{code=~"approval.invalid|approval.stranger|certificate.revoked|policy.rules|call.denied"}[15m])) > 5
        labels: { severity: warning }
        annotations: { summary: "Enclaves keep refusing bad approvals or rule violations" }
      - alert: VaultGridSessionsFailing
        expr: sum(increase(vaultgrid_session_aborts_total[15m])) > 10
        labels: { severity: warning }
        annotations: { summary: "Signing sessions keep failing" }

  # These follow the checks of 'vaultgrid doctor', whose status is 0 ok, 1 unchecked, 2 warning or 3 failed.
  - name: vaultgrid-checks
    rules:
      - alert: VaultGridChecksSilent
        expr: count(vaultgrid_check_status{subject="the grid"} == 1) or absent(vaultgrid_check_status)
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "The grid's checks don't run, so a standstill would raise no alert"
          description: "Check that silos run and are scraped, and that the database answers. Then run 'vaultgrid doctor'."
      - alert: VaultGridNoRelay
        expr: absent(vaultgrid_relay_certificate_remaining_seconds)
        for: 5m
        labels: { severity: critical }
        annotations:
          summary: "No relay reports, so callers may reach nobody"
          description: "Start a relay, and have Prometheus scrape it."
      - alert: VaultGridSiloMissing
        expr: max by (subject) (vaultgrid_check_status{check="silos"}) >= 2
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "A silo is gone or silent: {{ $labels.subject }}"
          description: "Start or restart that silo. Restart no other meanwhile."
      - alert: VaultGridBlocksStopped
        expr: max by (subject) (vaultgrid_check_status{check="blocks"}) >= 2
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "No new block is seen on {{ $labels.subject }}"
          description: "Run 'vaultgrid doctor'. Unless the chain itself has halted, mend or replace the blockchain nodes. If it makes no empty blocks, set its BlocksOnDemand."
      - alert: VaultGridPaymentOverdue
        expr: max by (subject) (vaultgrid_check_status{check="payments"}) == 3
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "Payments of {{ $labels.subject }} stand still"
          description: "'vaultgrid doctor' names the oldest, and 'vaultgrid wallet status ACCOUNT ID' says what it waits for."
      - alert: VaultGridPaymentWaiting
        expr: max by (subject) (vaultgrid_check_status{check="payments"}) == 2
        for: 5m
        labels: { severity: warning }
        annotations:
          summary: "A payment of {{ $labels.subject }} has waited for people or finality for six hours"
          description: "'vaultgrid doctor' names it. Have it approved or rejected, or check the chain's finality."
      - alert: VaultGridSweepsStopped
        expr: max by (subject) (vaultgrid_check_status{check="sweeps"}) >= 2
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "Deposits of {{ $labels.subject }} are not swept"
          description: "Start the sweeper. 'vaultgrid wallet sweeps ACCOUNT' says what waits."
      - alert: VaultGridWebhookBehind
        expr: max by (subject) (vaultgrid_check_status{check="webhooks"}) >= 2
        for: 10m
        labels: { severity: warning }
        annotations:
          summary: "Events don't reach {{ $labels.subject }}"
          description: "Mend what 'vaultgrid webhook list' names, and run 'vaultgrid webhook resend NAME'."
      - alert: VaultGridDiskFilling
        expr: max by (subject) (vaultgrid_check_status{check="disks"}) == 2
        for: 15m
        labels: { severity: warning }
        annotations:
          summary: "The disk of {{ $labels.subject }} is three quarters full, or will be full within 30 days"
          description: "Enlarge the volume. 'vaultgrid doctor' says how much is left."
      - alert: VaultGridDiskNearlyFull
        expr: max by (subject) (vaultgrid_check_status{check="disks"}) == 3
        for: 2m
        labels: { severity: critical }
        annotations:
          summary: "The disk of {{ $labels.subject }} is nearly full, or will be within 3 days"
          description: "Enlarge the volume now. Payments stop while it is full, and then go on by themselves."
      - alert: VaultGridCheckFailing
        expr: max by (check, subject) (vaultgrid_check_status{check=~"wallet|deposits|jobs"}) >= 2
        for: 30m
        labels: { severity: warning }
        annotations:
          summary: "The check '{{ $labels.check }}' keeps finding fault with {{ $labels.subject }}"
          description: "'vaultgrid doctor' gives the cause and the way out."
