using System.Runtime.Versioning;
using VaultGrid.StandInEnclave;
using VaultGrid.Testing.Tee;

[assembly: SupportedOSPlatform("linux")]

// vaultgrid-stand-in-enclave run|preflight …: as the product's program, but that its TEE is the stand-in beside its store.
if (args is not ["run" or "preflight", .. var rest] || !CommandLine.Parse(rest).Is(out var options, out _))
    return ExitCodes.Usage;

var machine = StandInMachine.FolderBeside(options.Store);
options = options with
{
    TeePlaces = new(Path.Combine(machine, "report"), Path.Combine(machine, "attestation"), (request, response) =>
        StandInKeys.Derive(machine, request, response)
    ),
};

// A test's grid gives every node a key file.
if (Directory.Exists(machine) && options.Adapter == AdapterKind.Software)
{
    var isTdx = File.Exists(Path.Combine(machine, "report", "provider")) && !File.Exists(Path.Combine(machine, "report", "privlevel"));
    options = options with { Adapter = AdapterKind.Tee, SealingKeyFile = null, IsEphemeral = isTdx };
}

if (GramineDevice.IsAt(options.TeePlaces.Attestation) || Environment.GetEnvironmentVariable("VAULTGRID_STAND_IN_CALLS") == "gramine")
    GramineCalls.Imitate();

var exposed = Hardening.Enter(options, listens: false, out _);
if (args[0] == "preflight")
    return Preflight.Run(options, exposed, asJson: false);
if (exposed is null)
    return await EnclaveHost.RunAsync(options);
Notices.Say($"error: {exposed}");
return ExitCodes.Refused;
