FROM debian:trixie-slim
LABEL ddsctl.image=serving

# ONNX Runtime's package depends on SymPy (73 MB), but only its tools for developers use it.
RUN apt-get update \
 && apt-get install -y --no-install-recommends python3-onnxruntime python3-yaml unzip \
 && rm -rf /var/lib/apt/lists/* /var/log/apt /var/log/dpkg.log /usr/lib/python3/dist-packages/sympy

COPY fetched/ /tmp/fetched/
RUN mkdir -p /models/large /models/small \
 && unzip -q -j -d /models/large /tmp/fetched/magika-1.0.3-*.whl 'magika/models/*/model.onnx' 'magika/models/*/config.min.json' \
 && unzip -q -j -d /models/small /tmp/fetched/magika-0.5.1-*.whl 'magika/models/*/model.onnx' 'magika/models/*/model_config.json' \
 && rm -r /tmp/fetched

COPY files/serving /usr/local/bin/serving
COPY files/collect /tmp/collect
RUN chmod +x /usr/local/bin/serving && python3 /tmp/collect /files && rm /tmp/collect

ENV PYTHONDONTWRITEBYTECODE=1 PYTHONUNBUFFERED=1 OPENBLAS_NUM_THREADS=1 OMP_NUM_THREADS=1 MALLOC_ARENA_MAX=16
USER nobody
EXPOSE 8080
STOPSIGNAL SIGTERM
ENTRYPOINT ["serving"]
