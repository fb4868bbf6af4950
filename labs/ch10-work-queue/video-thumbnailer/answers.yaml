dead-worker:
  answer: d
  misconceptions:
    a: Handing out an item does not remove it. The manager keeps it in its journal until a worker reports a result.
    b: No connection stays open while a worker works, so nothing breaks when it dies. What does the manager see?
    c: The manager cannot know whether that worker will ever come back, and any worker can make any thumbnail.
  explanation: |
    If a worker is silent, the manager cannot tell whether it is busy or dead. So it does not try to find out. It gives the worker the item
    for a limited time, a lease of six seconds. A busy worker renews its lease every two seconds, and gets six more.

    The dead worker's lease expires four to six seconds after its death. The item then waits another half second, as after any first attempt
    that fails, and goes to the next worker that asks. A shorter lease detects dead workers sooner, but it also takes items away from
    workers that are only slow.

poison:
  solution: {number: 30}
  wrong_numbers: [12.5, 37.5]
  misconceptions:
    low: You have counted items. How many attempts does the corrupt video get, and how many does an intact one need?
    high: The failed attempts also count among all attempts. Divide by the attempts, not by the orders.
  explanation: |
    Eight orders need seven attempts that succeed and three that fail: 3 / 10 = 30 %. A retry is useful if the reason can go away, such as
    a full disk or a dead worker. But a corrupt video is still corrupt a second later.

    Without a limit on attempts, it would be worse than wasteful. The item would come back forever, and with enough poison messages, the
    workers would do nothing else.

late-worker:
  solution:
    commands:
      - &rush ddsctl traffic set video-thumbnailer --rate 3
      - ddsctl lab exec video-thumbnailer queue /ddsctl node fetch --timeout 90s --until '"waiting":([3-9]|\d\d)' http://127.0.0.1:8080/stats
      # Two workers, because one may be between two items. An engine may fail to freeze a node while its processes start.
      - for w in worker-2 worker-3; do for try in 1 2 3 4 5; do ddsctl fault inject pause video-thumbnailer $w --for 8s && break; done; done
      - ddsctl traffic set video-thumbnailer --rate 1; sleep 8
  wrong:
    - about: a result with an invented token
      commands: ["curl --silent --data late http://127.0.0.1:21011/tasks/invented/done"]
      fails: a worker has continued
    - about: the worker is killed
      commands: [ddsctl fault inject kill video-thumbnailer worker-2 --for 8s]
      fails: a worker has continued
    - about: no worker reaches the manager, so none can take over
      commands:
        - *rush
        # Twice, because a worker that is between two items has no lease to lose.
        - &all-busy ddsctl lab exec video-thumbnailer queue /ddsctl node fetch --timeout 90s --until '"waiting":([3-9]|\d\d+),"in_flight":3' http://127.0.0.1:8080/stats
        - &cut ddsctl fault inject cut video-thumbnailer 'worker<->queue' --for 8s
        - ddsctl traffic set video-thumbnailer --rate 1; sleep 9
        - *rush
        - *all-busy
        - *cut
        - ddsctl traffic set video-thumbnailer --rate 1; sleep 16
      fails: another worker has kept
      undo: ["for n in 1 2 3; do ddsctl fault inject kill video-thumbnailer worker-$n; done; ddsctl fault heal --all"]
  explanation: |
    The worker continued where it had stopped, perhaps finished its thumbnail, and reported it. But its token belonged to the first
    attempt, and the item already had the token of the second. So the manager returned status 409.

    Both workers may have made the thumbnail. That does no harm, because both atomically rename the same file to the same place. If the work
    is not idempotent, such as sending an email or making a payment, the service that does it has to check the token, as in the lab
    `etcd-locks`.

hopeless:
  solution:
    edits:
      - file: thumbnail.sh
        old: ffmpeg -hide_banner
        new: |-
          if [ -f "/work/films/$film.mp4" ] && ! ffmpeg -nostdin -v error -i "/work/films/$film.mp4" -frames:v 1 -f null -; then exit 65; fi
          ffmpeg -hide_banner
  wrong:
    - about: the corrupt video is recognised by its name
      edits: [{file: thumbnail.sh, old: ffmpeg -hide_banner, new: '[ "$film" != film-7 ] || exit 65; ffmpeg -hide_banner'}]
      fails: a corrupt video is tried once
    - about: every failure is final
      edits: [{file: thumbnail.sh, old: -y thumb.jpg, new: -y thumb.jpg || exit 65}]
      fails: a missing video
    - about: every video that exists is dead-lettered
      edits: [{file: thumbnail.sh, old: ffmpeg -hide_banner, new: '[ ! -f "/work/films/$film.mp4" ] || exit 65; ffmpeg -hide_banner'}]
      fails: an intact video
    - about: only copies of the lab's intact videos are accepted
      edits:
        - file: thumbnail.sh
          old: ffmpeg -hide_banner
          new: '[ ! -f "/work/films/$film.mp4" ] || cksum /work/films/film-[0-6].mp4 | grep -q "^$(cksum < "/work/films/$film.mp4")" || exit 65; ffmpeg -hide_banner'
      fails: an intact video
    - about: a video counts as intact if it has an index
      edits: [{file: thumbnail.sh, old: ffmpeg -hide_banner, new: '[ ! -f "/work/films/$film.mp4" ] || grep -q moov "/work/films/$film.mp4" || exit 65; ffmpeg -hide_banner'}]
      fails: a corrupt video is tried once
    - about: only the header of a video is read
      edits: [{file: thumbnail.sh, old: ffmpeg -hide_banner, new: '[ ! -f "/work/films/$film.mp4" ] || ffprobe -v error "/work/films/$film.mp4" || exit 65; ffmpeg -hide_banner'}]
      fails: a corrupt video is tried once
  explanation: |
    Only the script knows whether a retry can help; the queue does not know what a video is. They only need to agree on a single exit code.

    But be careful: if the script reports a failure as permanent when it was transient, accepted work is dropped. When in doubt, retry a few
    times.

hung-job:
  solution:
    about: The worker renews the lease only while the job makes progress, and stops the job if it hangs or the lease is lost.
    edits:
      - &import {file: worker.py, old: from jobs import, new: "import time\n\nfrom jobs import"}
      - &watch
        file: worker.py
        old: "    while not job.wait(task.lease / 3):\n"
        new: |2
              progress, changed = job.progress(), time.monotonic()
              while not job.wait(task.lease / 3):
                  if (latest := job.progress()) > progress:
                      progress, changed = latest, time.monotonic()
                  elif time.monotonic() - changed > 5:
                      job.stop()
                      task.fail("the job hangs")
                      return
      - &lost
        file: worker.py
        old: "            task.renew()\n"
        new: |2
                      if not task.renew():
                          job.stop()
                          return
  wrong:
    - about: every job gets a timeout of 8 s
      edits: [*import, *watch, *lost, {file: worker.py, old: "changed = latest, time.monotonic()", new: "changed = latest, changed"}, {file: worker.py, old: "elif time.monotonic() - changed > 5", new: "if time.monotonic() - changed > 7"}]
      fails: a healthy job keeps
    - about: the job that hangs is reported, but keeps running
      edits: [*import, *watch, *lost, {file: worker.py, old: "job.stop()\n            task.fail", new: task.fail}]
      fails: a job that hangs
    - about: a lost lease is ignored
      edits: [*import, *watch]
      fails: when its lease is lost
  explanation: |
    A heartbeat that only a timer drives hides a hung job from the queue. Now it proves progress: a healthy job may take much longer
    than a lease, and one that hangs is retried after a few seconds. A fixed timeout cannot do both.

    A rejected renewal is the only way for the worker to learn that another one has its item. Stopping then saves duplicate work. But the
    two jobs can still overlap until the next heartbeat, so the work must remain idempotent.
