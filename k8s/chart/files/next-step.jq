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
