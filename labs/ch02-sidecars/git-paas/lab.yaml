version: 1
title: Git-based deployment with a sidecar
chapter: 2
pattern: sidecar
section: Building a Simple PaaS with Sidecars
terms: [sidecar, PaaS, deployment, GitOps, polling, smoke test, rollback, reconciliation]
summary: A sidecar deploys each git push and tests the result. Push a bad commit, and find out how far you can trust an automatic rollback.

services:
  git: {kind: git, role: repository, ready: [{tcp: 8080}]}
  web:
    kind: lighttpd
    role: runtime
    machine: web
    ready:
      # Ready only when there is a release to run.
      - http: {port: 8080, path: /, body: "the page"}
        within: 30s
  git-sync: {kind: git-sync, role: sidecar, machine: web}
  developer: {kind: git, role: developer}

links:
  - {from: host, to: git, port: 8080, label: your pushes}
  - {from: host, to: web, port: 8080, label: your browser}
  - {from: client, to: web, port: 8080, label: visitors}
  - {from: developer, to: git, port: 8080, label: pushes}
  - {from: git-sync, to: git, port: 8080, label: "anything new?", pull: true}
  - {from: git-sync, to: web, label: "does it work?"}

workloads:
  # Three of four requests go to the front page, one goes to an item.
  - name: visitors
    target: http://web:8080/
    arrival: {process: poisson, rate: 30}
    connections: 8
    timeout: 3s
    keys: {count: 100}
    mix:
      - {operation: request, path: /, weight: 3}
      - {operation: request, path: "/item/{number}", weight: 1}
    answered_by: X-Version

urls:
  - {service: git, port: 8080, scheme: http, path: /site.git, label: "the repository, to clone and push to"}
  - {service: web, port: 8080, scheme: http, label: the site}

experiments:
  - name: push
    label: push a new version
    about: a developer pushes v2; when do visitors get it?
    condition: The sidecar polls every 2 s. Without it, nobody deploys.
    view: releases
    needs: &reset
      - run: {node: developer, run: [sh, /etc/lab/change.sh, version, v1], timeout: 30s}
      - until: share{workload=visitors,by=v1} > 99%
      - until: errors{workload=visitors} < 1% for 2s
    steps:
      - run: {node: developer, run: [sh, /etc/lab/change.sh, version, v2], timeout: 30s}
    window: 6s
    figure: visits that get the old version
    value: share{workload=visitors,by=v1}
    noise: 0.35 # a push waits up to two seconds for the next poll
    price:
      figure: errors after a bad push
      value: failed{workload=visitors}
      steps:
        - run: {node: developer, run: [sh, /etc/lab/change.sh, crash], timeout: 30s}
        - wait: 4s # the sidecar polls, tests and rolls back
        - run: {node: developer, run: [sh, /etc/lab/change.sh, version, v2], timeout: 30s}
      window: 7s
      worth: A broken commit goes live, too, until it is rolled back. That is worth it if you deploy often and test automatically.
    designs:
      - {label: no sidecar, variant: no-sidecar}
      - label: add the sidecar
        should: help
        costs: more
        why: The sidecar deploys the commit on its next poll. Without it, someone has to.
  - name: subtle-bug
    label: push a subtle bug
    about: this commit breaks only the item pages
    condition: The bug breaks only the item pages. The front page still works.
    view: releases
    needs: *reset
    steps:
      - run: {node: developer, run: [sh, /etc/lab/change.sh, item], timeout: 30s}
    window: 8s
    figure: failed requests
    value: failed{workload=visitors}
    price:
      figure: time to deploy a good push
      command: {node: developer, run: [sh, /etc/lab/lag.sh], timeout: 120s, match: '([\d.]+) s'}
      unit: s
      noise: 0.9 # three pushes at random times between two polls
      worth: Testing two pages adds no clear delay here. But the test only finds bugs on the pages that it knows.
    designs:
      - label: a front page test
      - label: run that test earlier
        variant: test-first
        should: not-help
        costs: same
        why: The front page works, so the commit passes this test at any time.
      - label: also test an item page
        variant: careful
        should: help
        costs: same
        why: The sidecar now tests an item page too, before visitors get the commit.

try:
  - run: ddsctl lab exec developer sh /etc/lab/change.sh item
    about: this commit breaks only the item pages
  - label: push a broken commit
    run: ddsctl lab exec developer sh /etc/lab/change.sh crash
    about: this commit breaks every page
  - label: read the deploy log
    run: ddsctl lab logs git-sync | tail -n 4
    about: which commits were deployed, and which were rejected
  - label: request the site
    run: curl -sS http://127.0.0.1:20221/
    about: the page names its version

variants:
  no-sidecar:
    about: there is no sidecar, and the web server runs the version that it was deployed with
    compose: compose.no-sidecar.yaml
  test-first:
    about: each commit is tested before it becomes the current release, but only on the front page
    compose: compose.test-first.yaml
  careful:
    about: each commit is tested before it becomes the current release, on one page of each kind
    compose: compose.careful.yaml

views:
  - name: releases
    title: latest commit and deployed version
    widget: lanes
    window: 30s
    command:
      node: git
      every: 1s
      run:
        - sh
        - -c
        - |
          subject=$(git --git-dir=/git/site.git log -1 --format=%s main | tr -cd 'A-Za-z0-9 .-' | cut -c 1-30)
          echo "commit{subject=\"$subject\"} 1"
    series:
      - {value: "stat:commit{subject=Make*}", row: main branch, part: bad commit}
      - {value: "stat:commit", row: main branch, part: "{subject}"}
      - {value: "state{node=git-sync, state=ready|running}", row: git-sync, part: runs}
      - {value: "answered", row: site, part: "{by}"}
      - {value: "failures > 0", row: site, part: broken}
      - {value: "failures > 0", row: visitors, part: get errors}
      - {value: "succeeded > 0", row: visitors, part: no errors}
    tones: {runs: idle, bad commit: warn, broken: bad, get errors: bad, no errors: good}
  - name: commits
    title: latest commit and visitor errors
    widget: lanes
    window: 30s
    series:
      - {value: "stat:commit{subject=Make*quicker}", row: main branch, part: breaks all pages}
      - {value: "stat:commit{subject=Make*cheaper}", row: main branch, part: breaks some pages}
      - {value: "stat:commit{subject=Revert*}", row: main branch, part: reverted}
      - {value: "stat:commit", row: main branch, part: other}
      - {value: "failures > 0", row: visitors, part: get errors}
      - {value: "succeeded > 0", row: visitors, part: no errors}
    tones: {"breaks *": warn, other: idle, get errors: bad, no errors: good}

tools:
  git: {node: developer, run: [git, -C, /tmp/site]}

lesson:
  - show: The site
    needs: &first
      - run: {node: developer, run: [sh, /etc/lab/change.sh, version, v1], timeout: 30s}
      - until: share{workload=visitors,by=v1} > 99%
    claims:
      - {text: the site runs the script from the repository, prints: 'the page is blue \(v1\)'}
      - {text: visitor requests that fail, expect: "errors{workload=visitors} < 1%"}
  - exercise: deploy
    view: releases
  - exercise: how-long
    question: The sidecar polls for commits. How long after a push is the site new?
    quantity: time from push to deployment
    baseline: polling interval
    given: 2
    conclusion: A commit waits for the next poll, and is then fetched and unpacked.
    view: releases
    moment:
      when: ["answered{by=t*} > 0", "answered{by=v1} == 0", "failures == 0"]
      mark: site
      text: The site has followed the main branch, and no visitor gets an error.
  - exercise: bad-commit
    question: The sidecar tests each commit on the live site. A commit breaks every page. What do visitors see?
    answered_by: A rollback
  - show: A rollback
    code: Deploy, test and roll back
    view: releases
    needs: *first
    claims:
      - {text: the sidecar has tested the commit and rejected it, prints: '(?s)returns an error.*rejected \w+; keeping \w+\s*$'}
      - {text: the site runs the previous commit again, prints: 'the page is blue \(v1\)'}
    moment:
      after: ["failures > 0"]
      when: ["failures == 0", "succeeded > 0"]
      window: 5s
      mark: visitors
      main: true
      text: Visitors got errors while the broken commit was deployed, and are served again now.
  - show: The sidecar misses a push
    experiment: push
    conclusion: Without the sidecar, a push changes nothing for visitors. With it, they get the new version after the next poll.
    view: releases
    needs: *first
    claims:
      - {text: "without the sidecar, the site keeps its version", prints: 'the page is blue \(v1\)'}
      - {text: "with the sidecar, it catches up", prints: '(?s)\(v1\).*\(v3\)'}
    moment:
      when: ["answered{by=v3} > 0", "answered{by=v1} == 0", "faults == 0"]
      window: 2s
      mark: site
      text: The site stayed on the old version while the sidecar was dead, and has now caught up with the main branch.
  - exercise: what-the-check-misses
    event: The commit with the broken item pages is live.
    question: A commit breaks only the item pages. How many requests fail?
    quantity: failed requests after a partly broken commit
    view: releases
    moment:
      when: ["failures > 1", "succeeded > 1"]
      window: 5s
      mark: visitors
      text: The bad commit passed the smoke test, so it stays, and some visitors keep getting errors.
  - exercise: take-it-back
    view: commits
    moment:
      when: ["failures == 0", "succeeded > 0"]
      mark: visitors
      text: The revert has reached the site, and the errors have ended.
  - exercise: before-not-after
    fixes: what-the-check-misses
    problem: The sidecar tests only the front page, and only after a commit is live. A commit that breaks the item pages stays, and visitors keep getting errors.
    experiment: subtle-bug
    conclusion: The broken commit is tested before it is deployed, so it never reaches a visitor.
    code: Deploy, test and roll back
    view: commits
    moment:
      after: ["stat:commit{subject=*quicker} > 0"]
      when: ["stat:commit{subject=*cheaper} > 0", "failures == 0", "succeeded > 0"]
      text: The main branch has the bad commit again, but no visitor gets an error.

answers: answers.yaml
exercises:
  - id: deploy
    title: Deploy with a push
    text: |
      Make the page green. This command changes the file in the developer's clone:

          ddsctl lab exec developer sed -i s/=blue/=green/ /tmp/site/app

      Then deploy the change. To run Git in that clone, start your command like this one:

          ddsctl lab exec developer git -C /tmp/site status
    do:
      all: true
      checks:
        - text: the main branch of the repository has a green page
          command: {node: git, run: [git, --git-dir=/git/site.git, show, "main:app"], match: '(?m)^[^#\n]*green'}
        - text: the site shows the green page
          command: {node: developer, run: [perl, /etc/lab/get.pl, "http://web:8080/"], match: "the page is green"}
          within: 6s
        - &deployed
          text: the site runs the latest commit of the main branch, as the sidecar has deployed it
          command:
            node: git-sync
            run:
              - sh
              - -c
              - |
                commit=$(git ls-remote "$REMOTE" refs/heads/main | cut -f 1)
                [ "$(readlink /site/current)" = "releases/$commit" ] || { echo "the sidecar has not deployed that commit"; exit 1; }
                git --git-dir=/site/repository.git show "$commit:app" | cmp -s - /site/current/app || { echo "app was changed on the server"; exit 1; }
          within: 6s
    hints:
      - text: The sidecar sees only commits that have been pushed to the repository.
      - text: "Run `ddsctl lab exec developer git -C /tmp/site commit -am green`, then `ddsctl lab exec developer git -C /tmp/site push`."
        cost: 1

  - id: how-long
    title: From the push to the page
    points: 2
    text: |
      The sidecar polls for new commits every two seconds. Fetching and unpacking a commit takes a few tenths of a second. On average, how many
      seconds pass from the end of a push until the site responds with the new version?

      The check times three pushes at irregular intervals.
    predict:
      number:
        unit: s
        min: 0
        max: 600
        measure:
          # Each page starts a process, which would slow down the deployments on a small machine.
          steps:
            - traffic: {workload: visitors, rate: 5}
          settle: 1s
          command: {node: developer, run: [sh, /etc/lab/lag.sh], timeout: 120s, match: '([\d.]+) s', number: {min: 0}}
        tolerance: {absolute: 0.9}
    hints:
      - text: A push happens at a random moment between two polls. How long is it until the next poll, on average?
      - text: Half the polling interval, plus a few tenths of a second to fetch and unpack the commit.
        cost: 1

  - id: bad-commit
    title: A commit that cannot run
    text: |
      The sidecar runs a *smoke test* on each new commit: it requests one page from the live site, and rejects the commit after three errors within a
      second. A developer pushes a program that the shell cannot parse, so every page would be an error. Nobody intervenes. What do visitors see
      during the next minute?
    predict:
      choices:
        - {key: a, text: "errors on every page, until someone pushes a commit that works"}
        - {key: b, text: "errors for about a second, then the previous version"}
        - {key: c, text: "no errors at all, because a broken commit is never deployed"}
        - {key: d, text: "errors and good pages in turn, switching every two seconds"}
    hints:
      - text: The site runs only one release at a time. Can the sidecar request a page of the new one before it has changed the link?
      - text: "Try it: `ddsctl lab exec developer sh /etc/lab/change.sh crash`, then `ddsctl traffic show` and `ddsctl lab logs git-sync`."
        cost: 1

  - id: what-the-check-misses
    title: Another bad commit
    points: 3
    needs: [bad-commit]
    text: |
      The sidecar rolls a commit back if its smoke test of the front page fails. A developer pushes a commit in which every item page, `/item/NUMBER`,
      returns an error. One request in four is for such a page, and the others are for the front page. What percentage of the visitors' requests fail
      a few seconds later?

      The check pushes that commit.
    predict:
      number:
        unit: "%"
        min: 0
        max: 100
        measure:
          steps:
            # Whatever was pushed earlier, the commit before this one works.
            - run: {node: developer, run: [sh, /etc/lab/change.sh, version, v4], timeout: 30s}
            - run: {node: developer, run: [sh, /etc/lab/change.sh, item], timeout: 30s}
            - until: errors{workload=visitors} > 0
          settle: 1s
          window: 8s
          value: errors{workload=visitors}
          scale: 100
        tolerance: {absolute: 9}
    hints:
      - text: Which pages does the sidecar test? Look at `CHECK` in `compose.yaml`.
      - text: The commit stays deployed. Of four requests, three go to the front page and one goes to an item.
        cost: 1

  - id: take-it-back
    title: Revert it
    points: 2
    needs: [what-the-check-misses]
    text: |
      The last commit, "Make items cheaper", breaks the item pages. Revert it the way this platform expects: keep the history, with both the mistake
      and the correction. Afterwards, all files must be exactly as before the mistake. The developer's clone is up to date:

          ddsctl lab exec developer git -C /tmp/site log --oneline -3

      Do not remove or replace that commit. If it has not been pushed yet, push it: `ddsctl lab exec developer sh /etc/lab/change.sh item`.
    do:
      all: true
      checks:
        - text: the mistake stays in the history of the main branch, and a later commit undoes exactly that change
          command:
            node: git
            run:
              - sh
              - -c
              - |
                export GIT_DIR=/git/site.git
                # Search all commits, because a force-push removes some from the branch. The newest comes first.
                mistakes=$(git cat-file --batch-all-objects --batch-check | awk '$2 == "commit" { print $1 }' |
                  git rev-list --no-walk --stdin --grep '^Make items cheaper$' | xargs -r git grep -l '3 / 0' | cut -d : -f 1)
                for commit in $mistakes; do
                  git merge-base --is-ancestor "$commit" main && continue
                  echo "a force-push has removed the mistake; get it back with: git pull --no-rebase origin $commit"
                  exit
                done
                bad=$(echo "$mistakes" | head -n 1)
                if [ -z "$bad" ]; then
                  echo "the mistake is missing from the history"
                elif ! git diff --quiet "$bad^" main; then
                  echo "the files on main differ from those before the mistake"
                else
                  echo reverted
                fi
            match: reverted
        - text: item pages work again
          expect: errors{workload=visitors} < 2%
          window: 3s
          within: 6s
          weight: 2
        - *deployed
    hints:
      - text: Git has a command that creates a new commit with the opposite of an old one.
      - text: "Run `ddsctl lab exec developer git -C /tmp/site revert HEAD`, then `ddsctl lab exec developer git -C /tmp/site push`."
        cost: 1

  - id: before-not-after
    title: Test before you deploy
    points: 3
    needs: [take-it-back]
    text: |
      The web server has a second port, 8081, where it runs the *next* release. The sidecar can test a commit there before visitors see it. Configure
      it so that it rejects both bad commits, and neither causes a single failed request. It must still deploy good commits, and look for them at least every two seconds.

      1. Make a copy of the lab: `ddsctl lab init git-paas ./my-git-paas`
      2. Change the `environment` of `git-sync` in `my-git-paas/compose.yaml`.
      3. Apply the change: `ddsctl lab apply ./my-git-paas`
    edit:
      files: [compose.yaml]
      settings: [services.git-sync.environment]
      all: true
      checks:
        - text: a commit that works is still deployed
          figure: time from push to deployment
          unit: s
          command: {node: developer, run: [sh, /etc/lab/lag.sh], timeout: 120s, match: '([\d.]+) s', number: {max: 15}}
        - text: a commit that cannot run causes no errors
          steps:
            - run: {node: developer, run: [sh, /etc/lab/change.sh, crash], timeout: 30s}
          expect: errors{workload=visitors} == 0
          window: 6s
        - text: a commit that breaks item pages causes no errors
          steps:
            - run: {node: developer, run: [sh, /etc/lab/change.sh, item], timeout: 30s}
          expect: errors{workload=visitors} == 0
          window: 6s
        # A sidecar that has not seen the commit yet causes no errors either.
        - text: the sidecar has tested that commit as the next release, and rejected it
          command:
            node: git-sync
            run:
              - sh
              - -c
              - |
                git ls-remote "$REMOTE" main | grep -qsf /site/refused && readlink /site/next | grep -qsf /site/refused &&
                  echo rejected || echo "not rejected"
            match: ^rejected
          within: 20s
        - text: the sidecar still looks for commits at least every two seconds
          figure: polling interval
          unit: s
          command: {node: git-sync, run: [printenv, PERIOD], match: '^([\d.]+)s?$', number: {max: 2}}
    hints:
      - text: Change two lines under `environment` of `git-sync`. The comments there explain both.
      - text: "Set `TEST: before`, and list one page of each kind in `CHECK`: `/ /item/1`."
        cost: 2
