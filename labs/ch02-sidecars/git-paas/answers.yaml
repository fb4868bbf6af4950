deploy:
  solution:
    commands:
      - &green ddsctl lab exec developer sed -i s/=blue/=green/ /tmp/site/app
      - &commit ddsctl lab exec developer git -C /tmp/site commit -am green
      - &push ddsctl lab exec developer git -C /tmp/site push
  wrong:
    - about: a commit without a push
      commands: [*green, *commit]
      undo: [&drop ddsctl lab exec developer git -C /tmp/site reset --hard HEAD~1]
      fails: has a green page
    - about: a change on the server, without Git
      commands: [ddsctl lab exec git-sync sed -i s/=blue/=green/ /site/current/app]
      undo: [ddsctl lab exec git-sync sed -i s/=green/=blue/ /site/current/app]
      fails: has a green page
    - about: a commit that only mentions green, and a change on the server
      commands:
        - ddsctl lab exec developer sed -i s/=v1/=green/ /tmp/site/app
        - *commit
        - *push
        - ddsctl lab exec git-sync timeout 30 sh -c 'until grep -q =green /site/current/app; do sleep 0.2; done'
        - ddsctl lab exec git-sync sed -i s/=blue/=green/ /site/current/app
      undo: [ddsctl lab exec developer sh /etc/lab/change.sh version v1]
      fails: as the sidecar has deployed it
  explanation: |
    You did not copy a file to a server or run a command on one. The site runs what is on the main branch, so `git log` shows what is running, since
    when, and who changed it. Using Git as the source of truth for deployments is called *GitOps*.

how-long:
  solution: {number: 1.3}
  wrong_numbers: [0.3, 2, 2.3, "<1", ">1.8"]
  misconceptions:
    low: Nothing notifies the sidecar of a push. It finds the commit only on its next poll.
    high: The sidecar has to see the commit only once, and nothing is built or restarted. On average, a push also falls halfway between two polls.
  explanation: |
    About half the polling interval, which is one second, plus a few tenths for the check itself, for fetching and unpacking the commit, and for
    changing the link. The measurement averages only three pushes, so it can be a few tenths higher or lower. If you halved the interval, a deployment
    would be half a second faster, but the repository would get twice as many requests, nearly all of them for nothing. With a thousand sites that
    poll every two seconds, the repository answers 500 times a second that there is nothing new. To get both speed and a low load, let the repository
    notify the sidecar (with a webhook after each push) and keep a slow poll in case a notification is lost.

bad-commit:
  answer: b
  misconceptions:
    a: That would be a sidecar that only copies. This one has a test, and still has the previous release.
    c: For that, the commit would have to run somewhere where visitors cannot see it. Where does the sidecar request its page?
    d: That would happen if the sidecar treated the same commit as new on every poll. It remembers what it has rejected.
  explanation: |
    The sidecar tests the commit on the live site, so the visitors' requests fail for as long as the test takes. It remembers the rejected commit,
    because otherwise it would try it again every two seconds.

what-the-check-misses:
  solution: {number: 25}
  wrong_numbers: [0, 33, 100, ">30"]
  misconceptions:
    low: You trust the rollback. It happens only if the smoke test fails. Does that test touch the bug?
    high: The program runs once for each request, so an error on one page does not affect the others.
  explanation: |
    About a quarter. Visitors choose their pages at random, so a measurement can be a few percentage points off. The sidecar tests `/`, which works,
    so it keeps the commit. An automatic rollback is only as good as the check that triggers it. Here it would have been enough to test one page of
    each kind. But no check of this kind finds a bug that shows up only on the thousandth item, under load, or tomorrow. To find those, watch the
    error rate of real visitors after each deployment.

    Unlike with the last bad commit, the errors do not end.

take-it-back:
  solution:
    commands:
      # This changes nothing if the previous question has pushed the mistake.
      - &break ddsctl lab exec developer sh /etc/lab/change.sh item
      - &revert ddsctl lab exec developer git -C /tmp/site revert HEAD
      - *push
  wrong:
    - about: a force-push, with a commit that is only called a revert
      commands:
        - *break
        - *drop
        - ddsctl lab exec developer git -C /tmp/site commit --allow-empty -m Revert
        - &force ddsctl lab exec developer git -C /tmp/site push --force
      undo:
        # ORIG_HEAD is the commit that the reset has removed.
        - ddsctl lab exec developer git -C /tmp/site reset --hard ORIG_HEAD
        - *force
      fails: stays in the history
    - about: a copy in place of the mistake, and a revert of the copy
      commands:
        - *drop
        - ddsctl lab exec developer git -C /tmp/site cherry-pick -x ORIG_HEAD
        - *revert
        - *force
      undo:
        - ddsctl lab exec developer git -C /tmp/site merge --strategy ours ORIG_HEAD
        - *push
        - *break
      fails: stays in the history
    - about: another version on top of the mistake
      commands: [ddsctl lab exec developer sh /etc/lab/change.sh version revert]
      undo: [*break]
      fails: undoes exactly that change
    - about: another version, and a harmless commit with the name of the mistake
      commands:
        - ddsctl lab exec developer sh /etc/lab/change.sh version other
        - ddsctl lab exec developer git -C /tmp/site commit --allow-empty -m "Make items cheaper"
        - *push
      undo: [*break]
      fails: undoes exactly that change
  explanation: |
    If a rollback is a commit like any other, it needs no special tool, no extra permission and no practice, and it is recorded in the history. It took as
    long as any other deployment. That is why the time from push to page is more than a matter of convenience: it is part of how long an outage lasts.

before-not-after:
  solution:
    about: The sidecar tests each commit before it goes live, and also tests an item page.
    edits:
      - &before {file: compose.yaml, old: "TEST: after", new: "TEST: before"}
      - &items {file: compose.yaml, old: "CHECK: /", new: "CHECK: / /item/1"}
  wrong:
    - about: both kinds of pages, but tested on the live site
      edits: [*items]
      fails: a commit that cannot run
    - about: a test in advance, but only of the front page
      edits: [*before]
      fails: breaks item pages
    - about: a sidecar that looks less often
      edits: [*before, *items, {file: compose.yaml, old: 'PERIOD: "2"', new: 'PERIOD: "3"'}]
      fails: every two seconds
  explanation: |
    Now each commit is tested where no visitor sees it: on the same machine, with the same runtime and the same files. Only a release that has passed becomes
    the current one.

    This has two costs. You must keep a second port closed to the public, and a release must be able to run next to the previous one, which fails if
    both write to one file or need the same port. Also, a release that works for the sidecar alone can still fail under the visitors' load. That is
    why large platforms use canary releases, which first send one visitor in a hundred to the new release.
