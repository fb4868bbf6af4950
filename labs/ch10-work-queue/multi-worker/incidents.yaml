# The incidents of this lab. Reading on spoils them.
version: 1
changes:
  - node: queue
    text: Retry failed items sooner
    edits:
      - {file: compose.yaml, old: "--wait, 500ms", new: "--wait, 300ms"}
  - node: queue
    text: Try items more often
    edits:
      - {file: compose.yaml, old: '--attempts, "6"', new: '--attempts, "8"'}
  - node: detect
    text: Find shorter black scenes
    edits:
      - {file: detect.sh, old: "blackdetect=d=0.8", new: "blackdetect=d=0.5"}
proofs:
  # The orders name the four films in turn, so the latest ones include a film with a black scene.
  - alert: the latest videos have the wrong tags
    command:
      node: tag
      timeout: 20s
      run:
        - sh
        - -ec
        - |
          cd /work/tagged
          black=0
          for film in $(find . -name '*.mp4' -newermt '-15 seconds' -printf '%T@ %f\n' | sort -n | tail -n 4 | cut -d ' ' -f 2); do
            seen=$(ffmpeg -hide_banner -nostdin -threads 1 -i "$film" -vf blackdetect=d=0.5:pix_th=0.1 -f null - 2>&1)
            is=$(echo "$seen" | sed -n 's/.*black_start:\([0-9.]*\) black_end:\([0-9.]*\).*/black \1-\2/p')
            tag=$(echo "$seen" | sed -n 's/^ *comment *: //p' | head -n 1)
            if [ "$(echo "$tag" | grep -o 'black [0-9.-]*')" != "$is" ]; then
              echo "the tag $tag for a film with ${is:-no black scene}"
              exit
            fi
            [ -z "$is" ] || black=1
          done
          if [ "$black" = 1 ]; then echo right; else echo no film with a black scene; fi
      match: ^right$
cases:
  - seed: 88
    level: hard
    edits:
      - {file: compose.yaml, old: "--, sh, /etc/lab/detect.sh", new: "--timeout, 1h, --, sh, /etc/lab/detect.sh"}
      - file: detect.sh
        old: ffmpeg -hide_banner
        new: |-
          until [ -f "/work/films/$film.mp4" ]; do sleep 1; done # the upload may be late
          ffmpeg -hide_banner
    prepare:
      - traffic: {workload: orders, rate: 2}
    message:
      node: detect
      send:
        node: detect
        run:
          - sh
          - -ec
          - for try in 1 2; do /program/ddsctl node fetch --method POST --body film-2.mp4 http://source:8080/api/v1/items; done
    alike: [worker message]
    goals:
      - {expect: "increase(stat:workqueue_done{node=queue}) >= 1", alert: no videos are tagged}
    cause: >-
      A client ordered film-2.mp4 instead of film-2, twice. detect waited for the upload of that video, which never came, and these
      two items occupied both slots. The worker kept renewing their leases, so the manager saw nothing wrong.
    sign:
      text: Nothing fails, and nothing is finished. The manager lists the items in progress under /items?state=in_flight.
      expect: ["min(stat:stage_busy{node=detect}) == 2", "max(stat:stage_busy{node=tag}) == 0"]
    remedy:
      text: >-
        Let detect.sh fail if the video is missing. The manager then retries the item later, without occupying a slot, and eventually moves
        it to the dead-letter queue. After a mere restart, the same items would block the stage again.
      edits:
        - {file: detect.sh, old: "do sleep 1; done", new: "do exit 1; done"}
