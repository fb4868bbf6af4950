"""Runs defaults.py with orders from several countries, and looks at what reaches the API."""

import json
import os
from itertools import product

import harness
from function_trial import Host

COUNTRIES = None, "US", "PT", "DE", "GB", "CA", "JP"
CURRENCIES = None, "EUR", "USD", "CHF"
CHOICES: list[dict[str, object]] = [{}, {"quantity": 3, "shipping": "express"}]


def orders() -> None:
    host = Host()
    for currency, country, chosen in product(CURRENCIES, COUNTRIES, CHOICES):
        fields = {"item": "tea", "country": country, "currency": currency, **chosen}
        order = {name: value for name, value in fields.items() if value}
        host.begin(f"the order {json.dumps(order)}")

        before = len(host.ledger.records)
        status = host.call("defaults.py", "/orders", order).status
        stored = host.sent(os.environ["API"] + "/orders", before)
        host.require(len(stored) == 1, f"the API got {len(stored)} orders instead of one")
        host.require(status < 400, f"the API accepted the order, but the client got the status {status}")

        defaults = {"currency": "USD" if country == "US" else "EUR", "quantity": 1, "shipping": "standard"}
        for name in "item", *defaults:
            got, wanted = stored[0].get(name), (defaults | order)[name]
            host.require(got is not None, f"the API got no {name}")
            host.require(got == wanted, f"the API got the {name} {got} instead of {wanted}")


harness.choose(orders)()
harness.succeed()
