# Rendered from k8s/chart by `make manifests`.
apiVersion: v1
kind: ConfigMap
metadata:
  name: updater
  namespace: vaultgrid-relays
data:
  namespaces: |
    vaultgrid-cluster-1
  updater: |
    #!/usr/bin/env bash
    # Brings the pods up to date, one step at a time; next-step.jq chooses the step. It keeps no state, so it may be restarted at any time.
    #   updater run    takes the steps, for ever
    #   updater wait   says what happens, and ends once everything serves and is up to date
    set -uo pipefail
    here=$(dirname "$0")
    account=/var/run/secrets/kubernetes.io/serviceaccount
    relays=apis/apps/v1/namespaces/vaultgrid-relays/deployments/relay
    server=$KUBERNETES_SERVICE_HOST
    [[ $server != *:* ]] || server="[$server]"
    # A step is taken once it has been the right one for this many seconds: a node that has just come back must stay up.
    calm=10
    api() { # METHOD PATH [BODY]
      local type=application/json answer
      [ "$1" != PATCH ] || type=application/strategic-merge-patch+json
      answer=$(curl -sS --fail-with-body --max-time 20 --cacert $account/ca.crt -H @<(echo "Authorization: Bearer $(<$account/token)") \
        -X "$1" -H "Content-Type: $type" ${3:+--data "$3"} "https://$server:$KUBERNETES_SERVICE_PORT/$2") || {
        jq -r .message <<<"$answer" >&2
        return 1
      }
      [ "$1" != GET ] || echo "$answer"
    }
    objects() {
      local namespace
      api GET $relays || return
      for namespace in $(<"$here/namespaces"); do
        api GET "apis/apps/v1/namespaces/$namespace/statefulsets" || return
        api GET "api/v1/namespaces/$namespace/pods?labelSelector=app.kubernetes.io/name=vault-node" || return
      done
    }
    next_step() {
      objects | jq -s 'map(if .items then (.kind | rtrimstr("List")) as $kind | .items[] | .kind = $kind else . end)' | jq -c -f "$here/next-step.jq"
    }
    of() { jq -rc "$1" <<<"$step"; }
    # The disruption budget is asked before every step that stops something. A dry run reserves nothing against a drain that begins just then.
    evict() {
      api POST "$pod/eviction${1:-}" \
        "$(of '{ apiVersion: "policy/v1", kind: "Eviction", metadata: { name: .pod }, deleteOptions: { preconditions: { uid } } }')"
    }
    take_step() {
      local pod former
      pod=$(of '"api/v1/namespaces/\(.namespace)/pods/\(.pod)"')
      former=$(of '"apis/apps/v1/namespaces/\(.namespace)/statefulsets/node"')
      case $(of .do) in
        # The kubelet restarts only the container whose image changed, so the enclave runs on.
        silo) evict '?dryRun=All' && api PATCH "$pod" "$(of '{
          metadata: { uid, annotations: { "vaultgrid.io/silo-image": .image, "vaultgrid.io/replaced-silo": .container } },
          spec: { containers: [{ name: "silo", image }] } }')" ;;
        relays) api PATCH $relays '{ "spec": { "paused": null } }' ;;
        replace) evict ;;
        shrink) { [ "$(of .pod)" = null ] || evict '?dryRun=All'; } && api PATCH "$former/scale" "$(of '{ spec: { replicas } }')" ;;
        remove) api DELETE "$former" ;;
      esac
    }
    # Sets `step`, says it if it is new, and succeeds once it has held for `calm` seconds.
    look() {
      local before=$step
      step=$(next_step) || step=
      [ -n "$step" ] || return 1
      if [ "$step" != "$before" ]; then
        since=$SECONDS
        of '.say, (select(.do == "nothing") | "warning: \(.warnings[])")'
      fi
      ((SECONDS - since >= calm))
    }
    step= since=0
    trap 'exit 143' TERM
    case ${1:-} in
      run) while :; do look && take_step; sleep 5; done ;;
      wait) until look && [ "$(of .do)" = nothing ]; do sleep 5; done ;;
      *) echo "usage: updater run|wait" >&2; exit 2 ;;
    esac
  next-step.jq: |
    # The next step of an update, given all StatefulSets and Pods of the nodes and the relays' Deployment as one list.
    # The order is that of docs/operate/upgrade.md: silos, relays, enclaves. Yields { do, say, warnings }, and what the step acts on.
    def silo(containers): containers[]? | select(.name == "silo");
    def label_of(name): .metadata.labels[name];
    def ready: .metadata.deletionTimestamp == null and any(.status.conditions[]?; .type == "Ready" and .status == "True");
    # A pod stays ready for a moment after its silo's image was changed.
    def silo_is_leaving:
      .metadata.annotations["vaultgrid.io/replaced-silo"] as $old | any(silo(.status.containerStatuses); $old != null and .containerID == $old);
    def node($pods):
      . as $set
      | [$pods[] | select(.metadata.namespace == $set.metadata.namespace)] as $near
      | label_of("vaultgrid.io/node") as $number
      # The pod of 0.2.0's StatefulSet is the node for as long as it has the volume.
      | first(($near[] | select(.metadata.name == "node-\($number)" and .status.phase != "Pending")), null) as $former
      | ($former // first(($near[] | select(.metadata.name == "node-\($number)-0")), null)) as $pod
      | silo(.spec.template.spec.containers).image as $image
      | ($pod != null and ($pod | label_of("controller-revision-hash")) != .status.updateRevision) as $outdated
      | $pod.metadata.annotations["vaultgrid.io/silo-image"] as $changed
      | {
          id: "\(label_of("vaultgrid.io/cluster"))/\($number)",
          number: ($number | tonumber),
          namespace: .metadata.namespace,
          pod: $pod.metadata.name,
          uid: $pod.metadata.uid,
          host: $pod.spec.nodeName,
          container: first(silo($pod.status.containerStatuses).containerID, null),
          image: $image,
          former: ($former != null),
          up: ($pod != null and ($pod | ready and (silo_is_leaving | not))),
          leaving: ($pod.metadata.deletionTimestamp != null),
          pending: ($pod.status.phase == "Pending"),
          outdated: $outdated,
          changed: ($changed != null),
          # An admission webhook may rewrite images, so a pod's own counts only where nothing else tells.
          oldSilo: (($changed // if $outdated then silo($pod.spec.containers).image else $image end) != $image)
        };
    def wait(why): { do: "wait", say: "waiting for \(why)" };
    def names: map(.id) | join(", ");
    # Takes a step on one of the nodes that `needs` picks, if no second node is down by that. A node that is down already goes first.
    def one_of($nodes; needs; step):
      [$nodes[] | select(.up | not)] as $down
      | first(
          ($down[] | . as $it | select(needs and (.leaving | not) and all($down[]; .namespace != $it.namespace or .id == $it.id)) | step),
          (select($down == []) | $nodes | reverse[] | select(needs) | step),
          wait("node \($down | names)")
        );
    [.[] | select(.kind == "Pod")] as $pods
    | [.[] | select(.kind == "StatefulSet" and label_of("vaultgrid.io/node") != null)] as $sets
    | [.[] | select(.kind == "StatefulSet" and .metadata.name == "node")] as $formers
    | first(.[] | select(.kind == "Deployment")) as $relays
    | ([$sets[] | node($pods)] | sort_by(.namespace, .number)) as $nodes
    # A StatefulSet gives up its highest number first.
    | def is_next: . as $it | (.former | not) or any($formers[]; .metadata.namespace == $it.namespace and .spec.replicas == $it.number);
    def shrink: { do: "shrink", namespace, pod, uid, replicas: (.number - 1), say: "node \(.id): handing its volume to its own StatefulSet" };
    def replace: if .former then shrink else { do: "replace", namespace, pod, uid, say: "node \(.id): replacing its pod" } end;
    first(
      (select($sets == [] or ([$sets[], $relays | label_of("app.kubernetes.io/version")] | unique | length > 1))
        | wait("all manifests of one version")),
      (select(any($sets[], $relays; .status.observedGeneration != .metadata.generation)) | wait("Kubernetes to notice a change")),
      # What doesn't run can't be taken down.
      ($nodes[] | select(.outdated and .pending and (.leaving | not)) | replace),
      ($formers[] | . as $set | select(.spec.replicas > 0)
        | $nodes[] | select(.namespace == $set.metadata.namespace and .number == $set.spec.replicas and (.former | not)) | shrink | del(.pod)),
      ($formers[] | select(.spec.replicas == 0 and .status.replicas == 0)
        | { do: "remove", namespace: .metadata.namespace, say: "\(.metadata.namespace): removing the empty StatefulSet of 0.2.0" }),
      (select(any($nodes[]; .oldSilo))
        | one_of($nodes; .oldSilo; { do: "silo", namespace, pod, uid, image, container, say: "node \(.id): changing its silo to \(.image)" })),
      (select($relays.spec.paused)
        | [$nodes[] | select(.changed and (.up | not))]
        | if . == [] then { do: "relays", say: "relays: rolling out" } else wait("the new silo of node \(names)") end),
      (select($relays.status | .replicas > .updatedReplicas) | wait("the old relays to be replaced")),
      (select(any($nodes[]; .outdated)) | one_of($nodes; .outdated and is_next; replace)),
      ([$nodes[] | select(.up | not)] | select(. != []) | wait("node \(names)")),
      (select($relays.status.availableReplicas < $relays.spec.replicas) | wait("the relays")),
      { do: "nothing", say: "\($nodes | length) nodes and the relays serve, and are up to date" }
    )
    | .warnings = [$nodes | group_by(.host)[] | select(length > 1 and .[0].host != null) | "nodes \(names) share the host \(.[0].host)"]
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: updater
  namespace: vaultgrid-relays
spec:
  replicas: 1
  strategy: { type: Recreate }
  selector:
    matchLabels: { app.kubernetes.io/name: updater }
  template:
    metadata:
      labels:
        app.kubernetes.io/name: updater
        vaultgrid.io/part: updater
      annotations:
        checksum/files: f8ae6a9d38b1c7179479425a7b6e23d9d9da72e5255240aced9bacd275ca9fb9
    spec:
      serviceAccountName: updater
      automountServiceAccountToken: true
      enableServiceLinks: false
      hostNetwork: false
      hostPID: false
      hostIPC: false
      shareProcessNamespace: false
      securityContext:
        runAsNonRoot: true
        fsGroup: 10000
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: { type: RuntimeDefault }
      containers:
        - name: updater
          image: vaultgrid/cli:0.6.0
          imagePullPolicy: Never
          command: [/updater/updater, run]
          securityContext:
            runAsUser: 10004
            runAsGroup: 10000
            allowPrivilegeEscalation: false
            privileged: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          resources:
            requests: { cpu: 20m, memory: 32Mi }
            limits: { memory: 128Mi }
          volumeMounts:
            - { name: updater, mountPath: /updater, readOnly: true }
      volumes:
        - name: updater
          configMap: { name: updater, defaultMode: 365 } # 0555
