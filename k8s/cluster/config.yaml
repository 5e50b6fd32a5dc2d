# No secret is in it: the database's password is a file of a Secret. Name, address and enclave come from the pod (nodes.yaml).
apiVersion: v1
kind: ConfigMap
metadata:
  name: silo
data:
  silo.json: |
    {
      "VaultGrid": {
        "Storage": {
          "Kind": "postgres",
          "Connection": "Host=postgres.database.svc;Database=vaultgrid;Username=vaultgrid;Passfile=/run/secrets/database/pgpass;SSL Mode=VerifyFull;Root Certificate=/run/secrets/database/ca.pem;Maximum Pool Size=50"
        },
        "Chains": {
          "ethereum": { "ChainId": 1, "Nodes": [{ "Url": "http://geth.chains.svc:8545" }, { "Url": "http://nethermind.chains.svc:8545" }, { "Url": "http://reth.chains.svc:8545" }] }
        },
        "Health": { "Listen": "0.0.0.0", "Port": 8080 },
        "Telemetry": { "TraceRatio": 0.01, "Prometheus": { "Listen": "*", "Port": 9464 }, "Otlp": { "Endpoint": "http://collector.monitoring.svc:4318" } }
      }
    }
