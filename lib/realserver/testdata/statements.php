<?php
// Like statements.py, for mysqli. With the argument "prepared", it prepares each statement once, and binds its
// parameter once. A ? stands for 7.
[, $host, $port, $mode] = $argv;
$db = null;
$amount = 7;
while ($line = fgets(STDIN)) {
    [$seconds, $text] = explode(' ', trim($line), 2);
    try {
        if ($db === null || $seconds < $timeout) {
            $db = mysqli_init();
            $db->options(MYSQLI_OPT_READ_TIMEOUT, (int) ceil($seconds));
            $db->real_connect($host, 'root', '', 'bank', (int) $port);
            [$statements, $timeout] = [[], $seconds];
        }
        if ($mode === 'prepared' && preg_match('/^(INSERT|SELECT)/', $text)) {
            if (!isset($statements[$text])) {
                $statements[$text] = $db->prepare($text);
                if (str_contains($text, '?')) {
                    $statements[$text]->bind_param('i', $amount);
                }
            }
            $statements[$text]->execute();
            $rows = $statements[$text]->get_result();
        } else {
            $rows = $db->query(str_replace('?', (string) $amount, $text));
        }
        echo is_bool($rows) ? 'ok' : $rows->fetch_all()[0][0], "\n";
    } catch (mysqli_sql_exception $error) {
        $broken = intdiv($error->getCode(), 1000) === 2;
        echo $broken ? 'failed' : $error->getCode(), "\n";
        $db = $broken ? null : $db;
    }
}
