"""Publishes the users' choices to the topic choices."""

from topic import Choice, choices, publish

PARTITIONS = 4


def partition_for(choice: Choice) -> int:
    """The sharder: returns a partition, from 0 to PARTITIONS - 1.

    choice.number      counts the choices of all users
    choice.user        such as "user-7"
    choice.newsletter  "daily", "weekly" or "never"
    choice.at          when it was made, in microseconds since 1970
    """
    return choice.number % PARTITIONS


for choice in choices():
    publish(choice, partition_for(choice))
