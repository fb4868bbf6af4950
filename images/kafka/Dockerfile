FROM debian:trixie-slim
LABEL ddsctl.image=kafka

# The Java package needs the man page folder, which the base image lacks.
RUN mkdir -p /usr/share/man/man1 \
 && apt-get update \
 && apt-get install -y --no-install-recommends openjdk-21-jre-headless unzip \
 && rm -rf /var/lib/apt/lists/* /var/log/apt /var/log/dpkg.log /usr/share/man/man1

COPY fetched/ /opt/kafka/libs/
# The compression libraries are native code. By default they are unpacked to /tmp, where they cannot be executed if it is a tmpfs.
RUN mkdir /opt/kafka/native \
 && case $(uname -m) in x86_64) zstd=amd64 ;; *) zstd=$(uname -m) ;; esac \
 && unzip -q -j -d /opt/kafka/native /opt/kafka/libs/snappy-java-*.jar "org/xerial/snappy/native/Linux/$(uname -m)/libsnappyjava.so" \
 && unzip -q -j -d /opt/kafka/native /opt/kafka/libs/zstd-jni-*.jar "linux/$zstd/libzstd-jni-*.so" \
 && mv /opt/kafka/native/libzstd-jni-*.so /opt/kafka/native/libzstd-jni.so

COPY files/server.properties files/log4j2.properties /etc/kafka/
COPY files/kafka-java files/kafka-broker files/kafka-tool /usr/local/bin/
COPY files/train /opt/kafka/train

RUN chmod +x /usr/local/bin/kafka-* /opt/kafka/train \
 && useradd --system --uid 400 --no-create-home --shell /usr/sbin/nologin kafka \
 && for tool in topics configs consumer-groups console-producer console-consumer get-offsets leader-election reassign-partitions metadata-quorum; do \
      ln -s kafka-tool /usr/local/bin/kafka-$tool; done \
 && mkdir -p /data /logs \
 && chmod 1777 /logs \
 && /opt/kafka/train \
 && rm /opt/kafka/train \
 && chown -R kafka:kafka /data

VOLUME /data
# The C library would keep up to eight heaps for each processor of the machine.
ENV MALLOC_ARENA_MAX=16
USER kafka
EXPOSE 9092 9093
ENTRYPOINT ["kafka-broker"]
