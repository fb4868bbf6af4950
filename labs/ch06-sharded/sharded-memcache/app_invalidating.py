"""The application. It keeps copies of the store's pages in the cache.

store.get(key) returns a page, and store.put(key, page) saves it.
cache.get(key) returns the cached page, or None.
cache.set(key, page, ttl=0) caches it for ttl seconds; 0 means no limit.
cache.delete(key) removes it, if it is there.

Each call raises ConnectionError if its server fails or does not respond.
Requests run at the same time, each in a thread of its own.
"""

from contextlib import suppress

from plumbing import cache, serve, store


def read_page(key: str) -> str:
    """Handles GET /page/KEY."""
    try:
        page = cache.get(key)
    except ConnectionError:
        return store.get(key)  # go on without the cache

    if page is None:  # a miss
        page = store.get(key)
        with suppress(ConnectionError):
            cache.set(key, page, ttl=300)
    return page


def write_page(key: str, page: str) -> None:
    """Handles PUT /page/KEY."""
    store.put(key, page)
    with suppress(ConnectionError):  # the old page then stays until it expires
        cache.delete(key)


serve(read_page, write_page)
