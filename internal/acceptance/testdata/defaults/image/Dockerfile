FROM ddsctl/python
COPY version /version
VOLUME /data/declared
