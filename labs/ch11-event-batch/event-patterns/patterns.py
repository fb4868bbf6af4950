"""The five patterns. Each one gets an event, and returns the topics to which the stage sends it.

event.key         such as "eu-17". It starts with eu-, us-, asia- or bot-
event.value       its JSON object, such as {"number": 17, "key": "eu-17", ...}, or {} if it has none
options.to        the topics in the stage's option --to, in compose.yaml
options.branches  a topic and a regular expression for each --branch
options.rest      the topic in --rest
"""

import re
import zlib

from stage import Event, Options, run


def copy(event: Event, options: Options) -> list[str]:
    return options.to


def keep_people(event: Event, options: Options) -> list[str]:
    if re.search("^(eu|us|asia)-", event.key):
        return options.to
    return []  # drops the event


def split(event: Event, options: Options) -> list[str]:
    for topic, expression in options.branches:
        if re.search(expression, event.key):
            return [topic]
    return [options.rest] if options.rest else []


def merge(event: Event, options: Options) -> list[str]:
    return options.to  # whichever topic in --from the event came from


def shard(event: Event, options: Options) -> list[str]:
    number = zlib.crc32(event.key.encode())  # hash() would change with each restart
    return [options.to[number % len(options.to)]]


run({"copier": copy, "filter": keep_people, "splitter": split, "merger": merge, "sharder": shard})
