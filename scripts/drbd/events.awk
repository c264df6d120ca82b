# Sums up what "drbdsetup events2 --now" says about one resource, in the four lines that read_state reads.

# Of several volumes, the first that is not up to date counts.
function worse(known, state) { return known == "" || known == "UpToDate" ? state : known }

function given(value, otherwise) { return value == "" ? otherwise : value }

$3 == "name:" resource {
  split("", field)
  for (i = 4; i <= NF; i++) field[substr($i, 1, index($i, ":") - 1)] = substr($i, index($i, ":") + 1)
  id = field["peer-node-id"]
  if ($2 == "resource") {
    role = field["role"]
    suspended = field["suspended"]
  } else if ($2 == "device") {
    minors = minors " " field["minor"]
    disk = worse(disk, field["disk"])
    if (field["disk"] == "UpToDate") writable = "yes"
    if (field["quorum"] == "no") quorum = "no"
    client = client != "no" && field["client"] == "yes" ? "yes" : "no"
  } else if ($2 == "connection") {
    ids[++count] = id
    name[id] = field["conn-name"]
    link[id] = field["connection"] "," given(field["role"], "Unknown")
  } else if ($2 == "peer-device") {
    if ("peer-client" in field) is_version_9 = 1 # 8.4 prints a node id and a name too, but always the same
    peer_disk[id] = worse(peer_disk[id], field["peer-disk"])
    peer_client[id] = peer_client[id] != "no" && field["peer-client"] == "yes" ? "yes" : "no"
  }
}

END {
  for (i = 1; i <= count; i++) {
    id = ids[i]
    word = " " (is_version_9 ? id "," name[id] : "-,-") "," link[id] "," given(peer_disk[id], "DUnknown")
    if (peer_client[id] == "yes") clients = clients word
    else peers = peers word
  }
  print given(suspended, "no"), given(quorum, "yes"), given(disk, "Diskless"), given(writable, "no"), given(client, "no"), role
  print minors
  print given(peers, "-,-,StandAlone,Unknown,DUnknown") # a peer that the kernel does not know gets no writes either
  print clients
}
