# Reads the language of drbd.conf, which "drbdadm dump" and "drbdsetup show" also print. Prints a line for each statement:
# /SECTION/.../NAME VALUE. A section is named by its first word, and a statement without a value has "yes".
# In a connection of "drbdsetup show", the line begins with the node id of the peer and a colon.

function end_statement(   name, value) {
  name = value = text
  sub(/[ \t].*/, "", name)
  sub(/^[^ \t]+[ \t]*/, "", value)
  sub(/[ \t]+$/, "", value)
  if (name == "_peer_node_id") peer = value ":"
  print peer path "/" name, (value == "" ? "yes" : value)
}

{
  line = $0 " "
  for (i = 1; i <= length(line); i++) {
    c = substr(line, i, 1)
    if (quoted) {
      if (c == "\\") text = text substr(line, ++i, 1)
      else if (c == "\"") quoted = 0
      else text = text c
    } else if (c == "\"") {
      quoted = 1
    } else if (c == "#") {
      break
    } else if (c == "{") {
      sub(/[ \t].*/, "", text)
      path = path "/" text
      text = ""
    } else if (c == "}") {
      if (path ~ /\/connection$/) peer = ""
      sub(/\/[a-z_-]*$/, "", path)
    } else if (c == ";") {
      end_statement()
      text = ""
    } else if (text != "" || c !~ /[ \t]/) {
      text = text c
    }
  }
}
