# VaultGrid. `make demo` runs the main job, `make test` passes the tests; each sets up what it needs.

CONFIGURATION ?= Release
TX ?= samples/ethereum-transfer.json
export DOTNET_CLI_TELEMETRY_OPTOUT := 1
export DOTNET_NOLOGO := 1
export CONFIGURATION

# Analyzers take as long as the compiler. ANALYZE=1 runs them, as .ci/run does; so do editors and a plain `dotnet build`.
export RunAnalyzers := $(if $(filter 1,$(ANALYZE)),true,false)

.PHONY: help format lint build programs demo device enclave image test-image docs footprint counts picture precompiled test test-grids test-slow test-all conformance simulate chaos drill silos sites manifests kubernetes systemd fuzz mutate mistakes bench timing up install packages typescript clean setup
.DEFAULT_GOAL := help

help: ## say what there is
	@awk -F ':.*## ' '/^[a-z-]+:.*## /{printf "  make %-11s %s\n", $$1, $$2}' Makefile

setup:
	@eng/setup run

build: setup ## build everything; launchers land in bin/
	@eng/build

format: ## format all C# at 140 columns
	@eng/format

lint: ## check the format of C#, and new scripts with shellcheck, oxlint and tsc
	@eng/setup lint
	@eng/format --check
	@eng/lint

programs:
	@eng/setup chain
	@eng/build eng/programs.slnf

demo: programs ## a payment from a shared key, then the five systems (ONLY=clusters|domains|hsm|remote|dpk: one at length; TX=FILE to sign)
	@bin/vaultgrid-demo --transaction "$(TX)" $(if $(ONLY),--only "$(ONLY)")

device: ## 'vaultgrid device' as one file that needs no .NET: artifacts/vaultgrid-device
	@eng/setup run
	@dotnet publish src/addons/isolated/VaultGrid.Device -c Release -o .build/device -v q --nologo
	@install -D .build/device/vaultgrid-device artifacts/vaultgrid-device && echo artifacts/vaultgrid-device

enclave: setup ## the enclave as machine code that needs no .NET, in artifacts/enclave; any folder gives the same bytes
	@eng/enclave artifacts/enclave && sha256sum artifacts/enclave/*

image: ## a kernel and an initrd with the enclave alone, for confidential virtual machines, in artifacts/image
	@eng/setup image
	@eng/image artifacts/image

test-image: precompiled image ## boot that image under QEMU, and sign with it
	@eng/setup qemu
	@VAULTGRID_IMAGE=$(CURDIR)/artifacts/image eng/only VaultGrid.System.Tests -class '*.ImageTests'

# It pays only for the tiers that start many processes.
precompiled: setup
	@eng/setup test & eng/build; built=$$?; wait $$! && exit $$built
	@eng/precompile

TESTS ?= $(notdir $(wildcard tests/*.Tests))

test: ## run the quick tests of every part, and make a payment on the recommended set-up (TESTS names some projects)
	@eng/setup quick
	@eng/build eng/tiers/VaultGrid.Tiers.csproj $(foreach project,$(TESTS),tests/$(project)/$(project).csproj)
	@eng/test quick

test-grids: precompiled ## run the long tables and the tests that start processes: grids, the browser, the manual's pages
	@eng/test grids

test-slow: precompiled ## run the slow tests: chaos, keys' lives, released grids, installation
	@eng/test slow

test-all: precompiled ## run all three tiers; ANALYZE=1 runs the analyzers too, SOAK=1 makes the long tests long
	@eng/test quick grids slow

docs: setup ## write docs/reference/commands.md, docs/reference/codes.md, the tables of methods and the pages' types from the code
	@VAULTGRID_RECORD=docs eng/only VaultGrid.Cli.Tests -class '*.ReferenceTests' -class '*.AnswerTypeTests'
	@VAULTGRID_RECORD=docs eng/only VaultGrid.Chain.Tests -class '*.NeedListTests'

footprint: setup ## write the enclave's footprint.txt from its call graph
	@VAULTGRID_RECORD=footprint eng/only VaultGrid.Architecture.Tests -class '*.FootprintTests'

counts: ## write the simulator's counts.txt, and list a payment's statements on PostgreSQL
	@eng/setup quick
	@VAULTGRID_RECORD=counts LOOP=0 eng/only VaultGrid.Grains.Tests -parallelMode none -explicit on -class '*.CountTests' -class '*.PostgresCountReport'

picture: ## photograph an approver of the desk, as docs/approver.png
	@eng/setup test
	@eng/build eng/programs.slnf
	@eng/picture docs/approver.png

conformance: ## test the wallet against your development node: EVM=URL, or BITCOIN=URL CREDENTIALS=FILE; else on Hardhat, litecoind and Bitcoin Knots
	@eng/setup $(if $(EVM)$(BITCOIN),quick,test)
	@eng/conformance

simulate: setup ## run lives of a grid under a simulated clock: the listed ones and former failures, SEEDS=N new ones, or VAULTGRID_SEED=… again
	@eng/simulate $(if $(SEEDS),--seeds $(SEEDS))
	@$(if $(SEEDS)$(VAULTGRID_SEED),,eng/simulate --former)

ROUNDS ?= 200
HOURS ?= 1

chaos: precompiled ## kill enclaves, silo, everything under load, ROUNDS times (200)
	@VAULTGRID_CHAOS_ROUNDS=$(ROUNDS) eng/only VaultGrid.Operations.Tests -class '*ChaosTests'

drill: precompiled ## pay through a switchover, a restore, full disks and a halted chain, and see Prometheus's alerts come and go (root)
	@eng/setup drill
	@eng/only VaultGrid.Grains.Tests -explicit only -showLiveOutput -class '*.DrillTests'

silos: ## kill, add and replace silos under load, into a version with other messages
	@eng/setup test
	@eng/silos

FAULTS ?= all

sites: precompiled ## four sites share keys under a stream of calls; each is killed, paused, wiped, lies and upgrades (FAULTS=paused:2,lying:1 picks some)
	@VAULTGRID_SITE_FAULTS=$(FAULTS) eng/only VaultGrid.Operations.Tests -class '*.SitesTests'
	@cat artifacts/sites/counts.txt
	@$(if $(filter all,$(FAULTS)),tests/hosts/sites-upgrade)

manifests: ## render k8s/overlays from the Helm chart
	@eng/setup manifests
	@eng/manifests

kubernetes: ## run k8s/README.md, failures and an upgrade on a Kubernetes of its own (root), or on CONTEXT; STAGES picks some
	@eng/setup kubernetes
	@eng/build eng/deployments.slnf
	@tests/kubernetes/run $(STAGES)

systemd: ## run a desk under Debian 12's and 13's systemd, installed from a clone and from packages (root); STEPS picks some
	@eng/setup systemd
	@eng/build eng/deployments.slnf
	@tests/hosts/systemd

fuzz: ## throw bytes at every parser for HOURS hours (1); what it finds lands in tests/fuzz/corpus
	@eng/setup test
	@VAULTGRID_FUZZ_HOURS=$(HOURS) eng/only VaultGrid.Enclave.Tests -class '*FuzzTests'
	@VAULTGRID_FUZZ_HOURS=$(HOURS) eng/only VaultGrid.Cli.Tests -class '*ListFuzzTests'

mutate: ## change the code of Model and of the enclave's checks, and see whether a test notices
	@eng/setup test
	@eng/mutate

mistakes: ## switch on each listed mistake in the guards of money and the protocols, and name the test that notices (ONLY=words picks some)
	@eng/setup test
	@node eng/mistakes/main.mjs $(if $(ONLY),"$(ONLY)")

bench: build ## measure against raw cryptography; results land in benchmarks/results
	@eng/bench

timing: ## test whether the time of the native enclave's arithmetic depends on its secrets
	@eng/timing

ADAPTER ?= software

up: programs ## a desk to click through, until Ctrl-C (ADAPTER=pkcs11|tpm: on SoftHSM2 or swtpm; OPTIONS go to 'vaultgrid grid up')
	@bin/vaultgrid grid up --desk --adapter $(ADAPTER) $(OPTIONS)

PREFIX ?= /usr/local

install: setup ## put the programs under PREFIX (/usr/local)
	@eng/install "$(PREFIX)"

packages: setup ## make NuGet packages of the programs and the SDK, for a feed of your own, in artifacts/packages
	@rm -f artifacts/packages/*.nupkg
	@dotnet pack eng/packages.slnf -c $(CONFIGURATION) -o artifacts/packages -v q --nologo
	@ls artifacts/packages

typescript: ## build and pack the SDK for Node.js, in artifacts/packages
	@eng/setup typescript
	@mkdir -p artifacts/packages
	@cd src/sdk/typescript && npm pack --loglevel error --pack-destination ../../../artifacts/packages

clean: ## remove everything that was built
	@rm -rf .build .build-next .build-mutation artifacts bin src/sdk/typescript/dist
