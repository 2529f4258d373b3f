{ cmap[$1] = $4 }
END {
  members = split(wanted, words, " ") / 2
  for (i = 1; i <= members; i++) address[words[2 * i - 1]] = words[2 * i]
  for (known = 0; ("nodelist.node." known ".name") in cmap; known++) {
    node = "nodelist.node." known
    name = cmap[node ".name"]
    if (!(name in address)) continue
    if (cmap[node ".ring0_addr"] != address[name]) {
      moved = moved (moved == "" ? "" : ", ") name
      if (name == self) moves = 1
    } else if (cmap["runtime.members." cmap[node ".nodeid"] ".status"] == "joined") votes++
  }
  if (moves) print "Corosync on " self " would move to " address[self] ", and controllers that lose each other reset"
  else if (moved != "" && (2 * votes <= known || 2 * votes <= members))
    print "Corosync would move to another address on " moved ", so " self " would lose quorum and reset"
  else if (members > known && 2 * votes <= members)
    print "the running controllers are no majority of " members " and would reset: add fewer at a time, with all present ones up"
}
