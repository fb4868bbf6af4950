"""Asks the service mail for a welcome email for each sign-up."""

import random
import time
import uuid
from urllib.error import HTTPError

from signups import SignUp, request_email, sign_ups

FIRST_PAUSE, MAX_PAUSE = 0.02, 5  # seconds


def welcome(event: SignUp) -> None:
    """Asks until mail confirms the email, or refuses it for good. event has:

    id    identifies the event, such as "sign-ups-1700000000000-1/42"
    user  such as "user-42"
    at    when the user signed up, in microseconds since 1970
    """
    pause = FIRST_PAUSE
    while True:
        try:
            request_email(event, headers={"Idempotency-Key": str(uuid.uuid4())})
            return
        except HTTPError as error:  # a bad address must not hold up other users
            print(f"WARN dead letter: {event}: {error}")
            return
        except OSError:  # the email may have been sent, or not
            time.sleep(random.uniform(0, pause))  # backoff with jitter
            pause = min(2 * pause, MAX_PAUSE)


# The offset is committed later, so events can come again after a crash.
for event in sign_ups():
    welcome(event)
