starter: proxy answered GET /pages/page-\d+ with 501 .*not written yet.*the contract asks for 200
wrong:
  - stage: same-shard
    mistake: it uses Python's hash(), which differs in each process
    replace:
      - {old: 'int.from_bytes(hashlib.sha256(text.encode()).digest()[:8])', new: 'hash(text)'}
    says: of 60 keys went to another shard after the proxy had restarted
  - stage: even-shares
    mistake: each shard has one point on the ring
    replace:
      - {old: 'POINTS = 160', new: 'POINTS = 1'}
    says: 'the shares are uneven: of 600 keys'
  - stage: add-shard
    mistake: it takes the hash modulo the number of shards
    replace:
      - {old: 'sorted((position(f"{shard}#{n}"), shard) for shard in shards for n in range(POINTS))', new: 'list(enumerate(shards))'}
      - {old: 'bisect.bisect(points, (position(key), ""))', new: 'position(key) % len(points)'}
    says: of 600 keys moved between old shards when shard-4 was added
  - stage: remove-shard
    mistake: the points of a shard depend on its position in the list
    replace:
      - {old: 'f"{shard}#{n}"', new: 'f"{shards.index(shard)}#{n}"'}
    says: of 200 keys moved between the remaining shards when shard-\d was removed
  - stage: shard-dies
    mistake: it tries only the shard that owns the key
    replace:
      - {old: 'if response.status < 500:', new: 'if True:'}
    says: a page of shard-2 is unavailable while that shard is dead
  - stage: every-call
    mistake: it ignores a new list of the same length
    replace:
      - {old: '    global ring', new: "    global ring\n    if len(ring) == len(shards) * POINTS:\n        return Response(200)"}
    says: which is not on the list
  - stage: every-call
    mistake: it empties the ring and fills it again, while requests use it
    replace:
      - {old: 'POINTS = 160', new: 'POINTS = 500'}
      - old: 'ring = sorted((position(f"{shard}#{n}"), shard) for shard in shards for n in range(POINTS))'
        new: |-
          ring.clear()
              for shard in shards:
                  for n in range(POINTS):
                      ring.append((position(f"{shard}#{n}"), shard))
                      ring.sort()
    says: has moved from|a request failed|closed without a response
  - stage: at-once
    mistake: it looks up the address of each shard only once
    replace:
      - {old: 'import json', new: "import functools\nimport json\nimport socket"}
      - {old: 'POINTS = 160', new: "socket.getaddrinfo = functools.cache(socket.getaddrinfo)\nPOINTS = 160"}
    says: has moved from|a request failed|not on the list|shares are uneven|went to shard|with 503
