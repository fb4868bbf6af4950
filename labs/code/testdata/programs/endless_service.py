from tier import TooLate

NAME = "X-Remaining-Seconds"


def handle(request):
    h = request.headers.get(NAME)
    left = float(h) if h else 2
    while left > 0.2:
        request.work()
    raise TooLate
