{{- /* What the schema can't say. */}}
{{- if eq .Values.part "workloads" }}
{{- $registry := required "images.registry is empty; set it to where you put the images, such as registry.example/vaultgrid" .Values.images.registry }}
{{- if and (ne .Values.images.pullPolicy "Never") (not (regexMatch "^(localhost|[^/]*[.:][^/]*)(/|$)" $registry)) }}
{{- fail (printf "images.registry '%s' names no host, so Docker Hub would be asked; name one, or set images.pullPolicy to Never" $registry) }}
{{- end }}
{{- range $id, $_ := .Values.nodes }}
{{- $numbers := splitList "/" $id }}
{{- if or (gt (first $numbers | int) (int $.Values.clusters)) (gt (last $numbers | int) (int $.Values.nodesPerCluster)) }}
{{- fail (printf "nodes has '%s', but there are %v clusters of %v nodes" $id $.Values.clusters $.Values.nodesPerCluster) }}
{{- end }}
{{- end }}
{{- else if lookup "v1" "Namespace" "" "default" }}
{{- /* Only a run that reaches a cluster finds anything: `helm template` doesn't. */}}
{{- fail "part=kept must not belong to a release; pipe 'helm template' into 'kubectl apply -f -'" }}
{{- end }}
