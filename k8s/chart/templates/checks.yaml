{{- /* What the schema can't say. `lookup` finds something only in a run that reaches a cluster, which `helm template` doesn't. */}}
{{- if eq .Values.part "workloads" }}
{{- $registry := required "images.registry is empty; set it to where you put the images, such as registry.example/vaultgrid" .Values.images.registry }}
{{- if and (ne .Values.images.pullPolicy "Never") (not (regexMatch "^(localhost|[^/]*[.:][^/]*)(/|$)" $registry)) }}
{{- fail (printf "images.registry '%s' names no host, so Docker Hub would be asked; name one, or set images.pullPolicy to Never" $registry) }}
{{- end }}
{{- $own := untilStep (int .Values.firstCluster) (add .Values.firstCluster .Values.clusters | int) 1 }}
{{- range $site := .Values.sites }}
{{- range $site.clusters }}
{{- if has (int .) $own }}
{{- fail (printf "site '%s' has cluster %v, which is one of this grid's; set firstCluster" $site.name .) }}
{{- end }}
{{- end }}
{{- end }}
{{- range $id, $_ := .Values.nodes }}
{{- $numbers := splitList "/" $id }}
{{- if or (not (has (first $numbers | int) $own)) (gt (last $numbers | int) (int $.Values.nodesPerCluster)) }}
{{- fail (printf "nodes has '%s', but there are %v clusters of %v nodes" $id $.Values.clusters $.Values.nodesPerCluster) }}
{{- end }}
{{- end }}
{{- range (lookup "apps/v1" "StatefulSet" "" "").items }}
{{- $labels := .metadata.labels | default dict }}
{{- $cluster := get $labels "vaultgrid.io/cluster" | int }}{{ $number := get $labels "vaultgrid.io/node" | int }}
{{- $isNode := and (eq .metadata.namespace (printf "vaultgrid-cluster-%d" $cluster)) (eq .metadata.name (printf "node-%d" $number)) }}
{{- if and $isNode (or (not (has $cluster $own)) (gt $number (int $.Values.nodesPerCluster))) }}
{{- fail (printf "%v clusters of %v nodes would stop node %d/%d; if you mean that, first delete the StatefulSet %s in %s" $.Values.clusters $.Values.nodesPerCluster $cluster $number .metadata.name .metadata.namespace) }}
{{- end }}
{{- if and $isNode $.Values.silo.settings.Chains (ne (get $labels "vaultgrid.io/wallet") (include "vaultgrid.walletVersion" $)) }}
{{- fail (printf "the running silos and this chart's must not keep one wallet together; first delete the StatefulSets in %s, as k8s/README.md says" .metadata.namespace) }}
{{- end }}
{{- end }}
{{- range $own }}
{{- $hosts := lookup "v1" "Namespace" "" (printf "vaultgrid-cluster-%d" .) | dig "metadata" "labels" "vaultgrid.io/hosts" "separate" }}
{{- if and (eq $.Values.hosts "separate") (ne $hosts "separate") }}
{{- fail (printf "hosts is separate, but the namespace vaultgrid-cluster-%d is labelled %s; apply part=kept with these values first" . $hosts) }}
{{- end }}
{{- end }}
{{- else if lookup "v1" "Namespace" "" "default" }}
{{- fail (printf "part=%s must not belong to a release; pipe 'helm template' into 'kubectl apply -f -'" .Values.part) }}
{{- end }}
