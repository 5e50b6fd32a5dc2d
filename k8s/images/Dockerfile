# Images of the three programs: docker build -f k8s/images/Dockerfile --target enclave -t vaultgrid/enclave .
# No test builds these: k8s/README.md says what was and wasn't tried.
ARG DOTNET=10.0
FROM mcr.microsoft.com/dotnet/sdk:${DOTNET} AS build
WORKDIR /source
COPY . .
RUN for project in enclave/VaultGrid.Enclave grid/VaultGrid.Silo grid/VaultGrid.Relay; do \
      dotnet publish "src/$project" -c Release --self-contained false -o "/out/${project##*.}" || exit 1; \
    done

FROM mcr.microsoft.com/dotnet/runtime:${DOTNET} AS enclave
RUN apt-get update && apt-get install -y --no-install-recommends libgmp10 libsodium23 && rm -rf /var/lib/apt/lists/*
COPY --from=build /out/Enclave /usr/lib/vaultgrid
ENV DOTNET_EnableDiagnostics=0 DOTNET_TieredPGO=0
USER 10001:10000
ENTRYPOINT ["/usr/lib/vaultgrid/vaultgrid-enclave"]

FROM mcr.microsoft.com/dotnet/aspnet:${DOTNET} AS silo
RUN apt-get update && apt-get install -y --no-install-recommends libgmp10 && rm -rf /var/lib/apt/lists/*
COPY --from=build /out/Silo /usr/lib/vaultgrid
ENV DOTNET_EnableDiagnostics=0
USER 10002:10000
ENTRYPOINT ["/usr/lib/vaultgrid/vaultgrid-silo"]

FROM mcr.microsoft.com/dotnet/aspnet:${DOTNET} AS relay
RUN apt-get update && apt-get install -y --no-install-recommends libgmp10 libsodium23 && rm -rf /var/lib/apt/lists/*
COPY --from=build /out/Relay /usr/lib/vaultgrid
ENV DOTNET_EnableDiagnostics=0
USER 10003:10000
ENTRYPOINT ["/usr/lib/vaultgrid/vaultgrid-relay"]
