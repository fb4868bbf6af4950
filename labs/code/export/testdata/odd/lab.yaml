version: 1
title: 'Odd "names" \ & <b>#1</b>'
services:
  end: {kind: worker, role: 'asks "why"'}
links:
  - {from: client, to: graph, port: 53, protocol: udp, label: 'a "label"'}
  - {from: end, to: graph, port: 80}
