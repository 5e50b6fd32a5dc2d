using System.Text.RegularExpressions;
using VaultGrid.Model.Tee;
using VaultGrid.Testing.Tee;

namespace VaultGrid.Enclave.Tests;

/// <summary>A whole enclave on a stand-in machine, as its own process.</summary>
public sealed partial class TeeProcessTests : TeeMachineTest
{
    private const string Calls = "VAULTGRID_STAND_IN_CALLS";

    private readonly TestGrid _grid = new(DateTimeOffset.UtcNow.AddDays(-1));

    [Fact]
    public async Task Sandboxed_enclave_reaches_its_device_and_a_lost_key_is_one_clear_line()
    {
        var machine = Machine();
        await using var enclave = On(machine);
        await enclave.StartAsync();
        var node = new TestNode(_grid, NodeId.Parse("1/1"), enclave.Connection);
        await node.CertifyAsync();
        Assert.Equal("tee", (await node.StatusAsync()).Adapter);
        await enclave.KillAsync();

        machine.UpdateFirmware();
        Assert.Equal(ExitCodes.Refused, await enclave.TryStartAsync());
        await enclave.SaidAsync("store.sealed: the processor no longer gives the key that sealed the store");
        Assert.Single(EnclaveLog.Complaints(enclave.Log));
    }

    [Fact]
    public async Task Enclave_signs_without_the_calls_that_Gramine_lacks_and_says_so()
    {
        await using var enclave = On(Machine(TeeKind.Sgx));
        await enclave.StartAsync();
        await enclave.SaidAsync("Gramine has no sandbox");
        var node = new TestNode(_grid, NodeId.Parse("1/1"), enclave.Connection);
        await node.JoinClusterAsync(TestGrid.Membership([1]));
        var (key, policy) = await node.CreateKeyAsync();
        Assert.IsType<Performed.Signed>(await node.AskAsync(_grid.Approved(_grid.Sign(key, policy))));
    }

    [Fact]
    public async Task Enclave_without_those_calls_does_not_start_outside_SGX()
    {
        await using var enclave = On(Machine());
        enclave.Variables = new Dictionary<string, string> { [Calls] = "gramine" };
        Assert.Equal(ExitCodes.Refused, await enclave.TryStartAsync());
        await enclave.SaidAsync("could not forbid being traced and dumped");
    }

    [Fact]
    public void Files_like_Gramines_do_not_switch_the_sandbox_off_on_Linux() =>
        Assert.False(Gramine.Hosts(Options("--adapter tee") with { TeePlaces = Machine(TeeKind.Sgx).Places() }));

    [Theory]
    [InlineData("--adapter tee", "report /dev/sev-guest")]
    [InlineData("--adapter tee --tee-ephemeral", "report")]
    [InlineData("--adapter tpm --tpm-tcti t --tpm-pcrs 7 --tpm-evidence tsm", "report")]
    [InlineData("--adapter pkcs11 --pkcs11-module m --pkcs11-token t --pkcs11-pin-file p --pkcs11-device /dev/tee0", "/dev/tee0")]
    [InlineData("--sealing-key-file k", "")]
    public void Sandbox_opens_only_the_devices_of_the_chosen_adapter(string switches, string devices)
    {
        var places = Machine().Places();
        var opened = SandboxPlaces.Devices(Options(switches) with { TeePlaces = places }).Except(["/dev/null", "/dev/tpmrm0"]);
        Assert.Equal(devices, string.Join(' ', opened.Select(device => device == places.Report ? "report" : device)));
    }

    [Fact]
    public void Manifest_gives_arguments_that_the_enclave_takes_and_the_host_none()
    {
        var manifest = File.ReadAllText(Repository.PathOf("silo-config", "gramine", "vaultgrid-enclave.manifest.template"));
        string[] arguments = [.. Arguments().Match(manifest).Groups["argument"].Captures.Select(argument => argument.Value)];
        Assert.True(CommandLine.Parse(arguments.AsSpan(2)).Value is { Adapter: AdapterKind.Tee, Witnesses: true, Listen: not null });
        Assert.Contains("\nsgx.debug = false\n", manifest, StringComparison.Ordinal);
        Assert.DoesNotMatch("insecure|passthrough", manifest);
    }

    private static EnclaveOptions Options(string switches) =>
        CommandLine.Parse(["--store", "s", "--socket", "c", .. switches.Split(' ')]).Value;

    // Through a link, since all beside the socket is writable anyway.
    private static EnclaveProcess On(StandInMachine machine)
    {
        var enclave = new EnclaveProcess { Program = StandInMachine.EnclaveProgram, Adapter = ["--adapter", "tee"] };
        Directory.CreateSymbolicLink(StandInMachine.FolderBeside(enclave.Store), machine.Folder);
        return enclave;
    }

    [GeneratedRegex("""loader\.argv = \[(?:\s*"(?<argument>[^"]*)",)+""")]
    private static partial Regex Arguments();
}
