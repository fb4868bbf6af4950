"""Gives points for each charge that the payment provider reports."""

import waitress
from flask import Flask, request

from common import Book

app = Flask(__name__)
points = Book("points")


@app.post("/paid")
def paid() -> dict[str, int]:
    points.add(request.get_json()["charge"])
    return {"points": 10}


waitress.serve(app, port=8000)
