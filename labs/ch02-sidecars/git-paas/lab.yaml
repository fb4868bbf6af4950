version: 1
title: Deploy with git push
chapter: 2
pattern: sidecar
summary: A sidecar deploys each push and checks the result. You measure how long that takes, push a bad commit, and find out what its check misses.

services:
  git: {kind: git, role: repository, ready: [{tcp: 8080}]}
  web:
    kind: lighttpd
    role: runtime
    ready:
      # Ready only when there is a release to run.
      - http: {port: 8080, path: /, body: "the page"}
        within: 30s
  git-sync: {kind: git-sync, role: sidecar}
  developer: {kind: git, role: developer}

links:
  - {from: host, to: git, port: 8080, label: your pushes}
  - {from: host, to: web, port: 8080, label: your browser}
  - {from: client, to: web, port: 8080, label: visitors}
  - {from: developer, to: git, port: 8080, label: pushes}
  - {from: git-sync, to: git, port: 8080, label: anything new?}
  - {from: git-sync, to: web, label: does it work?}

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

try:
  - run: git clone http://127.0.0.1:20220/site.git
    about: change the file app, commit, push
  - run: curl http://127.0.0.1:20221/
    about: two seconds later, the site runs it
  - run: ddsctl lab show git-paas
    about: "the guide: what to predict, do and watch, and why it happens"

variants:
  careful:
    about: each commit is tested before it becomes the current release, on one page of each kind
    compose: compose.careful.yaml

exercises:
  - id: deploy
    title: Deploy with a push
    text: |
      Make the page green permanently: with a commit on the main branch, not with a change inside a container. You can work in your own clone.
    do:
      all: true
      checks:
        - text: the main branch of the repository has a green page
          command: {node: git, run: [git, --git-dir=/git/site.git, show, "main:app"], match: '(?m)^color=green'}
        - text: the site shows the green page
          command: {node: developer, run: [perl, /etc/lab/get.pl, "http://web:8080/"], match: "the page is green"}
          within: 20s
    hints:
      - text: Run `git clone http://127.0.0.1:20220/site.git`. The color is set on a line of the file `app`.
      - text: In the clone, run `sed -i 's/^color=.*/color=green/' app`, then `git commit --all` and `git push`.
        cost: 1
    explanation: sealed:Qo6xTYj9aEjkWYGVLTHbfSkxbypFc2ry1vim1lhTIEO58Qf4PtI6AVsY2g7taz9d5ZQE5YWCeBFWG+2vKUmCH0o8fD5uLswobVgmyU04fzW1zzNsQvOXcatp+tD7Ep6lJ82on1i5sv/IXoNIIFwuGf+Prf+J/Qlhia/Nzc2gdWQD7/l/3/gA+KmEfR7lRj+UUAOkeuze2m410qpytrRZTtMdGIdkUgwqLN11id7s69WVFecmjgijSRO1VPD+xT9aGHPQYr0CQciS8y1Fj1eXKW7q0fJfAUT+Z3W4Xga1uEtiyw9J7fc8XTx32oywDN+K3wsCM8p9IdxbblT4bLeF9LTgxi1NrJp0TXR3BOW8VpEuAj7eMq3Jrmr7GuU2cvTBgj3ao/Nm5Ihktpq1VT6LJr96gi9/xzGwrs4jSL+jza1Dhwy6/KYg7RDbXHCOHA

  - id: how-long
    title: From the push to the page
    points: 2
    text: |
      The sidecar checks for new commits every two seconds (`PERIOD` in `compose.yaml`). On average, how many seconds pass from the end of a push until the site
      responds with the new version? The check pushes three commits at irregular times and measures.
    predict:
      number:
        unit: s
        min: 0
        max: 600
        measure:
          settle: 1s
          command: {node: developer, run: [sh, /etc/lab/lag.sh], timeout: 120s, match: '([\d.]+) s', number: {min: 0}}
        tolerance: {absolute: 1.5}
    hints:
      - text: A push happens at a random moment between two checks. How long is it until the next check, on average?
      - text: Half a period, plus a few tenths of a second to fetch and unpack the commit.
        cost: 1
    explanation: sealed:neYMyHNVx5sHOecywAH+FjH642cah40rA47R91Fv81LGX3mT0+emTR6ug9iyFNa7ndpPw1Is3RT8W/7+Rr4DAiNwX/nFhmR1jK/NQfy8d5sjkRGM/nD5dsaNOoauQH+XpUz7vG2oO+BWOEWKRam77Zl5Iy4fiNPDCbovUpm1Fqr9mFCuYBIRvUnuTakGYz5Lw3++YEfDj0nfR9JGhYEx2QMbjvW7NO1euxFmGb2/1V2DHdkvdeG8Z9gORxOlA9v38OksmpT2Z2ITYgyJ6g6CHiEVYBEXgzb6/6wjsXD++LLq1JZmOgZpVpJEf4YdZr0TXXDYxRiYhmiY5WsynzVBJAs1iVICrusrcWHBhYPgNJu3CchLTGwyWRkOeYaUYQAodKz6qv4ISXMxW74fa4a1/LKuUO6BJbdTjxa6Ro9kai+MIuqRmXxVFMkq6+zBfvKAGELH2Vlyo5bKiqGG3FVnLZl/DCuiDU/OSXanw75pc88i1cg62BFg1X+9/WKgdbCjYWfRNZQwpAUYjAN/yzjZGx0uNroCSC+sBN6guq2vlbWzsCJ76WROMpn4O12J68k31Yts6Esq4BdwVjmZ1rK9xPl6ZRC3EjDjUEwwpcPdXqd98BJYzA2ea4tO5YP0PUt6AGoGIs9fvlfkGxdwe12gHzMnpJSToVBCkinxU60fvsJlavh1QT4heb5ZYmlgpjjP208Kj2H/DJS0CnGtjJwGdkoe5WGaCspZSJiioX+DdjtZOszm/qVWGWNAOBXo6C2cQo2ewqoKcE820oSF09uE778uepLuU/mCFzUZ94Ib

  - id: bad-commit
    title: A commit that cannot run
    text: |
      A developer pushes a program that the shell cannot parse, so every page would be an error. Nobody does anything about it. What do visitors see during the
      next minute?
    predict:
      choices:
        - {key: a, text: "errors on every page, until someone pushes a commit that works"}
        - {key: b, text: "errors for about a second, then the previous version"}
        - {key: c, text: "no errors at all, because a broken commit is never deployed"}
        - {key: d, text: "errors and good pages in turn, switching every two seconds"}
      answer: sealed:TXr3/HaBA0uqRlKag3szVHJQiQyK6yePdQOtkA
    hints:
      - text: Read the function `deploy` in `sync.sh`. Does it test the page before it changes the link, or after?
      - text: "Try it: `ddsctl lab exec developer sh /etc/lab/change.sh crash`, then `ddsctl traffic show` and `ddsctl lab logs git-sync`."
        cost: 1
    explanation: sealed:ZcUX8W8D92btoEJkUuhMZXRguOnmEh4mnM+55/u5IR7f9FrMcFsXSEHE3QDQldU6xw60GcYJVItPeO2jch7CigqIHybP67hHzr0uN6ZYokz9agXLkW3KMQYbgH3h+hD1t0MQvnePFth7I5cmGerasbAIUIesFyaFtQx40YrTJMMNZlaNaSiYp3tNm0zDO89NBFMeaDSWVBKoLdubNrkBEWQ5eyFQD+TFXJ3XkiCFqC59YxxQvrfQca3GiX6E1ZUtETTxDhV8/43U95S048+CkSqlr2LgJPOems3jz8xr/KkH3CHKO2OGNgn5eAv77B+68a1v5AVInO+pSMZwpj7JcTAj6Tfv+5EHZTGX3s4PXUD2LnuVK8xHPX8EX/CU6Gf5D3lZPDeWisuo/rkqrvJkGc2I/eicgB1NvujmIA/7DBfLmSNRd0F7CTz9lb29wSRdnefhmMNN+0HEkKOC5LlnIniN006eLti3iGSUKxH0sIif3dKR8olq3KcLXiFmStx/GJjAAxIGsgvBUfC2Up7vRanm4fEaASR5rZHZODQUlYcBtB+UYFO/tm0KyzrTlg3ppyWlH9lNw0MduhGXg+XmZIH7fv4LMjy/IgTbf7YpPHVql4YXzuMUn7WzuIEtwtS8hZ0Vcedu0U4kR0RCbqX0K3b6H1ruPQiEfnAHG5EvGstgLHw/MTrc2R4XVyWZOVp6vwGGS5VBKc+Sx422VXZp5ie0L0nA

  - id: what-the-check-misses
    title: What the check misses
    points: 3
    needs: [bad-commit]
    text: |
      This commit has a different kind of bug: the front page still works, but every item page, `/item/NUMBER`, returns an error. What percentage of the
      visitors' requests fails from then on? The check pushes the commit, waits until the sidecar has processed it, and measures. It leaves the bad commit in
      the repository, because fixing it is the next exercise.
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
          settle: 6s
          window: 10s
          value: errors{workload=visitors}
          scale: 100
        tolerance: {absolute: 9}
    hints:
      - text: Which page does the sidecar test? Look in `compose.yaml`.
      - text: The commit stays deployed. `ddsctl lab show git-paas -o json` shows the `mix` of the workload `visitors`.
        cost: 1
    explanation: sealed:6qwBDgVzCxKpnnO9S+Jit3z2DbemtBBBK6dqb9LendH+WuMpXTNm4P1rFmVsjhyCiIlxlvrzPEbG12sDPXK9Vwen+FjYc7aZOmmpNTRKu4gXv81iCLTzUGs7W4AMIBvHB2LJuv6rmEErbIQuTAsImQgEeGnjuCilrx5DuDlb34NBl92uHlnI8zkbdBTziLUDhhqRKp+cqrGrXd8xF07O9EXMcSu6Xt9fTBz9bIsTXhBpivW9LhQfCWJYa7XDePB47fkn4u4MPdJoU1KmydZ3hMY6hoGyebdGF+qZoPNdSYKBZgBnJfeFv7nmwSyBqrTvqOJslSqwK3B+xwz3yFvLu2Zfq0Ub6M4lQNj0lKB7xW0nPBlnBNq62jPGJHsHYhBknecU1DlZMNIY8F+c/OJY1QP0AUDx92prHomX+AnUWm5pZ64G4wiIX9b/aQLYJnUsRcSxcW/eLXQDEG6pcSHUTV0CFCAEm1aYPjagpoMG2pv8csRs0IqAphdgos1XuurfRQpIyg9K9xP1SHoaqlT3Jq4h/K/SpgxqW1YCFA

  - id: take-it-back
    title: Revert it
    points: 2
    needs: [what-the-check-misses]
    text: |
      Item pages fail. Undo the last commit the way this platform expects: keep the history, with both the mistake and the correction, and do not force-push.
    do:
      all: true
      checks:
        - text: the main branch has a new commit that reverts the last one
          command: {node: git, run: [git, --git-dir=/git/site.git, log, "-1", "--format=%B", main], match: "(?i)revert"}
        - text: item pages work again
          expect: errors{workload=visitors} < 2%
          window: 8s
          within: 40s
          weight: 2
    hints:
      - text: Git has a command that creates a new commit with the opposite of an old one.
      - text: "In an up-to-date clone: `git revert --no-edit HEAD`, then `git push`."
        cost: 1
    explanation: sealed:7U/rAoxUZIjaUKWHpLIGoItwy9w9q6gPUkKMGmgSD/atq3Us6zW2Ke0IZ+mcBfJ+VLrK7aQyBgn5e2RukPCZ2I8iTLdZpNuVauEpUX4a9aubI2Tg1lfan7XIYqFxHuJQ3oroXH1W7cm4ylgRjA0LG2lujZ4qWzGVjYmpZucuVBusMt5bXD+gjGId+jY48Zb4wyQh1CA7PHjgUfgZSMkYhNmPIoaixPLEOMbycoCMBUBprjZaF1H51cV2ZtDuomUbIWuOTpILv4DCVmEqineh2xwZ+Jbri3m+F51JNn5DHTIXjr/Ln0xqx4sqnf/BsrJzudwcVl+Wyt3BjEMPtR50XAeD0JtdQmSEKSkr3rEQOvNTH5MvNMoLi+y8MAk62lheESDyFHnk1RYQzpZWVCu0BUaBKFL1hXqw3LjSNx427sdArrV4APo

  - id: before-not-after
    title: Test before you deploy
    points: 3
    needs: [take-it-back]
    text: |
      The runtime has a second port, 8081, where it runs the *next* release: the one that the link `next` points to. `sync.sh` can use it for tests. Make a copy
      of the lab (`ddsctl lab init git-paas ./my-git-paas`) and change `compose.yaml` so that neither of the two bad commits causes a single failed request. Run the
      copy in the lab's place (`ddsctl lab up ./my-git-paas`).
    edit:
      files: [compose.yaml]
      all: true
      checks:
        - text: a commit that works is still deployed
          command: {node: developer, run: [sh, /etc/lab/lag.sh], timeout: 120s, match: '([\d.]+) s', number: {max: 15}}
        - text: a commit that cannot run causes no errors
          steps:
            - run: {node: developer, run: [sh, /etc/lab/change.sh, crash], timeout: 30s}
          expect: errors{workload=visitors} == 0
          window: 8s
        - text: a commit that breaks item pages causes no errors
          steps:
            - run: {node: developer, run: [sh, /etc/lab/change.sh, item], timeout: 30s}
          expect: errors{workload=visitors} == 0
          window: 8s
    hints:
      - text: Change two lines under `environment` of `git-sync`. The comments there explain both.
      - text: "Set `TEST: before`, and list one page of each kind in `CHECK`: `/ /item/1`."
        cost: 2
    explanation: sealed:xF5ZrkskyKA+c7CefrZMzOonfINe9jGk9YTxHCLvntrGYbrVqFENpLRlkFmpQiPsHuHNgdLH+m6AYF7wYGKTuxh5kpoN+kPYheJOpMs9DQlngZ0z/ZA6ZRuxPR1Rq+RWjZeaRDTqIVik1xmQ/v2VsnzYObdXYDNayZuE+MXGhW1aK/TJnYjuI6LV8Xy9RRbTFqSeIp7hanRzLTJnW/ntWdDhYTN9uzmKwQERzYOxh3s6yo5qe4iE6h8WuLVYu+ZJCSJzzodWcukuVlFcH+5IEZy7mhWGyxBj8hYK8eG9/kiKAW4LVXH+EihjqtGPXOUJN/VG/WHconv31lDd6i5vVlR0y3X4BfA5vVsieRcTfS5obLzFt8eeGOun7/W05CBfXrFIKoOb5tRicXYJAQfSjN5g6t774MAfHQdaIDnx7JhrLq/VzZfG8eTaiXIRX6jRbHqCDpJxohNsmqgDuHSvSYbaeMKZ92w7FugjNLqmM5FOrLcBxS0h9Xq1O7x5xYwPCqFfkfXPUSYmCnnQBX1nxyDj6uq7rWIYawInEKUkrMnvheN9nu+yGH+TIKt56c8DmnUDDdqe9cx0XkjTATOLu2y/HpzVLoszHg3hB9O6e7ds90Lt8yER0uwD/qFY6hC0cgskde7xMEajfwYSCC7TZiWCTp2RxFeAolurIGf4WE/4WLtlQE1WWKQpi9eMCYrInx4cXkaLLD/JghOILnSc3D3oM9eam9TH8AVFtcSVnbTIhK/qxOEn5Dm+ocH334st1APZtAmc/OFP
