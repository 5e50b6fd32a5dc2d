# The images of enclave, silo, relay and command line. k8s/images/build builds them; README.md beside it lists the arguments.
ARG DOTNET=11.0
ARG SDK=mcr.microsoft.com/dotnet/sdk:${DOTNET}
ARG BASE=mcr.microsoft.com/dotnet/aspnet:${DOTNET}
# 'compiled' if the context is a checkout, 'given' if it holds the built programs.
ARG PROGRAMS=compiled

FROM ${SDK} AS compiled
ENV DOTNET_CLI_TELEMETRY_OPTOUT=1 DOTNET_NOLOGO=1 RunAnalyzers=false
RUN command -v gcc || { apt-get update -qq && apt-get install -y -qq --no-install-recommends gcc libc6-dev; }
WORKDIR /source
COPY . .
RUN eng/enclave /programs/enclave \
 && dotnet publish src/grid/VaultGrid.Silo -c Release -o /programs/silo \
 && dotnet publish src/grid/VaultGrid.Relay -c Release -o /programs/relay \
 && dotnet publish src/people/VaultGrid.Cli -c Release -o /programs/cli \
 && dotnet publish samples/VaultGrid.Exchange -c Release -o /programs/exchange \
 && chmod -R a+rX /programs

FROM scratch AS given
COPY . /programs

FROM ${PROGRAMS} AS programs

# A base that has the packages already needs no package mirror.
FROM ${BASE} AS common
RUN printf '%s\n' '#!/bin/sh -e' \
      'dpkg -s "$@" > /dev/null 2>&1 && exit' \
      'apt-get update -qq' \
      'DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "$@"' \
      'apt-get clean' \
      'rm -rf /var/lib/apt/lists/*' > /usr/local/sbin/add-packages \
 && chmod 755 /usr/local/sbin/add-packages \
 && /usr/local/sbin/add-packages libgmp10 libsodium23
ENV DOTNET_EnableDiagnostics=0

# With the TPM software stack, and p11-kit's client for a PKCS#11 token that a socket leads to.
FROM common AS enclave
ARG ENCLAVE_PACKAGES=
RUN /usr/local/sbin/add-packages libtss2-esys-3.0.2-0 libtss2-tctildr0 libtss2-tcti-device0 p11-kit-modules ${ENCLAVE_PACKAGES}
COPY --from=programs /programs/enclave /usr/lib/vaultgrid
USER 10001:10000
ENTRYPOINT ["/usr/lib/vaultgrid/vaultgrid-enclave"]

FROM common AS silo
COPY --from=programs /programs/silo /usr/lib/vaultgrid
USER 10002:10000
ENTRYPOINT ["/usr/lib/vaultgrid/vaultgrid-silo"]

FROM common AS relay
COPY --from=programs /programs/relay /usr/lib/vaultgrid
USER 10003:10000
ENTRYPOINT ["/usr/lib/vaultgrid/vaultgrid-relay"]

FROM common AS cli
RUN /usr/local/sbin/add-packages curl jq openssl socat && ln -s ../lib/vaultgrid/vaultgrid /usr/bin/vaultgrid
COPY --from=programs /programs/cli /usr/lib/vaultgrid
ENV HOME=/tmp
USER 10004:10000
ENTRYPOINT ["vaultgrid"]

# The sample backend, built only when it is named.
FROM common AS exchange
COPY --from=programs /programs/exchange /usr/lib/vaultgrid
USER 10005:10000
ENTRYPOINT ["/usr/lib/vaultgrid/sample-exchange"]
