{{- if eq .Values.part "workloads" }}
{{- $service := .Values.relay.service }}
apiVersion: v1
kind: Service
metadata:
  name: relay
  namespace: vaultgrid-relays
  {{- with $service.annotations }}
  annotations: {{ toJson . }}
  {{- end }}
spec:
  type: {{ $service.type }}
  {{- with $service.loadBalancerSourceRanges }}
  loadBalancerSourceRanges: {{ toJson . }}
  {{- end }}
  selector: { app.kubernetes.io/name: relay }
  ports:
    # TLS ends at the relay, which knows callers by their certificates. Nothing in front may open the connection.
    - { name: rest, port: 443, targetPort: rest }
{{- with .Values.relay.route.parentRefs }}
---
apiVersion: gateway.networking.k8s.io/{{ $.Capabilities.APIVersions.Has "gateway.networking.k8s.io/v1/TLSRoute" | ternary "v1" "v1alpha2" }}
kind: TLSRoute
metadata:
  name: relay
  namespace: vaultgrid-relays
spec:
  parentRefs: {{ toJson . }}
  hostnames: {{ $.Values.relay.route.hostnames | default nil | required "relay.route.hostnames is empty; list the names of the relay's certificate" | toJson }}
  rules:
    - backendRefs: [{ name: relay, port: 443 }]
{{- end }}
{{- end }}
