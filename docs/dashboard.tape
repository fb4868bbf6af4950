# Records docs/dashboard.gif: a lesson on a real lab. See CONTRIBUTING.md.
Output docs/dashboard.gif
Require ddsctl

Set Shell bash
Set FontFamily "DejaVu Sans Mono"
Set FontSize 15
Set Width 1260
Set Height 750
Set Padding 12
Set Framerate 5
Set WaitTimeout 40s

# A new learner goes to the fifth step.
Hide
Type "export XDG_STATE_HOME=$(mktemp -d) LC_ALL=C.UTF-8; ddsctl learn sharded-redis" Enter
Wait+Screen /step 1 of 9[\s\S]*Enter: continue/
Enter
Wait+Screen /step 2 of 9[\s\S]*Enter: run it/
Type "s" Enter
Wait+Screen /step 3 of 9[\s\S]*Enter: check/
Type "s" Enter
Wait+Screen /step 3 of 9[\s\S]*Enter: continue/
Enter
Wait+Screen /step 4 of 9[\s\S]*your answer/
Type "b" Enter
Wait+Screen /step 4 of 9[\s\S]*Enter: continue/
Enter
Wait+Screen /step 5 of 9[\s\S]*your answer/
Sleep 5s
Show

# Predict, and watch the measurement.
Sleep 5s
Type@300ms "43%"
Sleep 1s
Enter
Wait+Screen /3 of 3 points/
Sleep 6s

# The whole dashboard, and single requests.
Escape
Sleep 5s
Type "t"
Sleep 2s
Space
Sleep 2s

Hide
Type "q"
Sleep 2s
Type "ddsctl lab down sharded-redis" Enter
Wait+Screen /removed \d+ containers/
