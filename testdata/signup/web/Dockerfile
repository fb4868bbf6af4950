FROM ddsctl/python
USER root
RUN apt-get update && apt-get install -y --no-install-recommends python3-psycopg2 && rm -rf /var/lib/apt/lists/*
USER nobody
COPY web.py /app/
