# An image with this archive; the base image has to contain Java 25. In the folder of the archive:
#
#   podman build --build-arg BASE=docker.io/library/eclipse-temurin:25-jre --tag osmia .
ARG BASE=docker.io/library/eclipse-temurin:25-jre
FROM ${BASE}
COPY VERSION COMMIT LICENSE NOTICE /opt/osmia/
COPY licenses /opt/osmia/licenses
COPY bin /opt/osmia/bin
COPY conf /opt/osmia/conf
COPY plugins /opt/osmia/plugins
COPY system /opt/osmia/system
COPY lib/*.jar /opt/osmia/lib/
ENV PATH=/opt/osmia/bin:$PATH
VOLUME /var/lib/osmia
EXPOSE 4242 4243
ENTRYPOINT ["osmia"]
CMD ["node", "--state-dir", "/var/lib/osmia"]
