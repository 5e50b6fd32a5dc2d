# Replays a watch of the pods during an upgrade from images that end in $old. Prints what was replaced in which order, or what went wrong.
def running($name): .[] | select(.metadata.deletionTimestamp == null) | .status.containerStatuses[]? | select(.name == $name and .state.running);
def old($name): [running($name) | select(.image | endswith($old))] | length;
def new($name): ([running($name)] | length) - old($name);

[foreach inputs as $event ({};
  if $event.type == "DELETED" then del(.[$event.object.metadata.uid]) else .[$event.object.metadata.uid] = $event.object end)]
# The watch begins by listing the four pods that there are.
| .[3:]
| if any(([running("enclave")] | length) < 2 or ([running("silo")] | length) < 2) then "two nodes were down at once"
  elif any(new("relay") > 0 and old("silo") > 0) then "a new relay ran beside an old silo"
  elif any(new("enclave") > 0 and old("silo") + old("relay") > 0) then "a new enclave ran beside an old silo or relay"
  elif last | [new("silo", "relay", "enclave")] != [3, 1, 3] then "not everything was replaced"
  else "silos, relays, enclaves"
  end
