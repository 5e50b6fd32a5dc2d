using VaultGrid.Crypto;
using VaultGrid.Enclave.Contracts;
using Xunit.Sdk;

namespace VaultGrid.Cli.Tests.Lying;

/// <summary>The lying grid itself: its lies reach the command line, so a test that stays green has withstood them.</summary>
public sealed class LyingGridTests(LyingGrid grid) : LyingGridTest(grid)
{
    private const string Attest = "vaultgrid node attest 1/1";

    [Fact]
    public async Task Honest_grid_signs()
    {
        var digest = Hash256.Sha256("honest"u8);
        var request = await User.ApprovedAsync(
            $"vaultgrid request new sign-digest --cluster 1 --key treasury --path \"m/44'/60'/0'/0/0\" --digest {digest}"
        );

        await User.RunAsync($"vaultgrid sign {request} --json > answer.json && vaultgrid verify signature answer.json");
        Assert.Contains(Silo.Seen, seen => seen.Call.Kind == EnclaveCallKind.Perform);
    }

    [Fact]
    public async Task Relay_changes_an_answer()
    {
        Relay.Change("GET /clusters/1/audit/entries", page => page["items"]!.AsArray().Clear());

        Assert.DoesNotContain("node.provision", (await User.RunAsync("vaultgrid audit list 1")).Output, StringComparison.Ordinal);
        BeHonest();
        Assert.Contains("node.provision", (await User.RunAsync("vaultgrid audit list 1")).Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Relay_withholds_a_call()
    {
        Relay.Withhold("GET */attestation", RefusalCode.KeyUnknown);

        await User.FailAsync(Attest, "says the lying relay");
    }

    [Fact]
    public async Task Attestation_replayed_by_the_relay_is_refused()
    {
        await User.RunAsync(Attest);
        Relay.Replay("GET */attestation");

        await User.FailAsync(Attest, "nonce");
    }

    [Fact]
    public async Task Attestation_replayed_by_the_silo_is_refused()
    {
        await User.RunAsync(Attest);
        Silo.Replay(Node(1, 1), EnclaveCallKind.Attest);

        await User.FailAsync(Attest, "nonce");
    }

    [Fact]
    public async Task Attestation_of_another_node_is_refused()
    {
        Relay.Substitute("GET */attestation", "/nodes/1", "/nodes/2");
        await User.FailAsync(Attest, "it is of another node");
        BeHonest();

        Silo.Substitute(Node(1, 1), Silo.Enclave(Node(1, 2)), EnclaveCallKind.Attest);
        await User.FailAsync(Attest, "it is of another node");
    }

    [Fact]
    public void Lie_that_meets_no_call_fails_its_test()
    {
        Relay.Withhold("GET /nowhere", RefusalCode.KeyUnknown);

        Assert.Contains("GET /nowhere", Assert.Throws<TrueException>(BeHonest).Message, StringComparison.Ordinal);
    }
}
