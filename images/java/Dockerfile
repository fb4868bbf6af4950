FROM debian:trixie-slim
LABEL ddsctl.image=java

# The Java package needs the man page folder, which the base image lacks.
RUN mkdir -p /usr/share/man/man1 \
 && apt-get update \
 && apt-get install -y --no-install-recommends openjdk-25-jdk-headless \
 && rm -rf /var/lib/apt/lists/* /var/log/apt /var/log/dpkg.log /usr/share/man/man1 /usr/lib/jvm/*/jmods \
 && mkdir -p /program /data && chown nobody:nogroup /program /data

# The JVM would remember an address for 30 s, and a failed lookup for 10 s. In a lab, both change within a second.
RUN printf 'networkaddress.cache.%s=0\n' ttl negative.ttl >>/etc/java-25-openjdk/security/java.security

# With the usual classes in the JVM's archive, programs and the compiler start in a fraction of the time.
COPY files/CompileServer.java files/UsualClasses.java /opt/
RUN java -XX:DumpLoadedClassList=/tmp/classes /opt/UsualClasses.java \
 && java -Xshare:dump -XX:SharedClassListFile=/tmp/classes >/dev/null \
 && javac -d /opt/compiler /opt/CompileServer.java \
 && rm -rf /tmp/* /opt/*.java

COPY files/build-program files/run-program /usr/local/bin/
RUN chmod 755 /usr/local/bin/*

ENV LANG=C.UTF-8
# The C library would keep up to eight heaps for each processor of the machine.
ENV MALLOC_ARENA_MAX=16
USER nobody
STOPSIGNAL SIGKILL
CMD ["run-program"]
