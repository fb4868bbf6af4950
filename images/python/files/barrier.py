"""What the function decide of a barrier works with: a waiting join, the policy, and the three decisions."""

from dataclasses import dataclass, field
from enum import Enum


class Decision(Enum):
    WAIT = "wait"
    RELEASE = "release"  # whole or partial; a join without any part is abandoned instead
    ABANDON = "fail"


WAIT, RELEASE, ABANDON = Decision.WAIT, Decision.RELEASE, Decision.ABANDON


@dataclass(frozen=True)
class Policy:
    late: str  # what to do after the timeout: wait, release or fail
    patience: float  # the timeout in seconds


@dataclass(eq=False)
class Failure:
    """A part whose latest attempt has failed. No producer works on it until it is retried."""

    part: str
    attempts: int  # that have failed
    permanent: bool
    seconds: float  # since the latest failure
    retried: bool = field(default=False, init=False, repr=False)

    def retry(self) -> None:
        """Hands the part to its producers again, if decide then returns WAIT."""
        self.retried = True


@dataclass(frozen=True)
class Join:
    name: str
    arrived: list[str]
    missing: list[str]  # including the failed parts
    seconds: float  # since it was created, or since the barrier started
    failures: list[Failure]
