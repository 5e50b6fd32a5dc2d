using System.Text.Json.Nodes;
using VaultGrid.Crypto;
using VaultGrid.Enclave.Contracts;
using VaultGrid.LocalGrid;
using VaultGrid.Model;
using static VaultGrid.Cli.Tests.Lying.DomainDesk;

namespace VaultGrid.Cli.Tests.Lying;

/// <summary>A Domain that lists <c>keeper</c> for everything and <c>writer</c> for encrypting, against everybody else.</summary>
public sealed class DomainUsersTests(LyingGrid grid) : LyingGridTest(grid)
{
    private const string NotListed = "doesn't list the key of";

    private readonly DomainId _id = LocalTrusts.NewDomain();
    private TrustId _chain;

    private DomainDesk Desk => new(User);

    private string Create => $"vaultgrid key create {_id} --custody domain --chain {_chain}";

    [Fact]
    public async Task Relay_CA_opens_no_Domain_that_lists_its_users()
    {
        await CreateListedAsync();
        await Desk.ClientAsync("thief", $"--claim {_id}=all");
        var keeper = (
            await User.RunAsync("openssl x509 -in keeper.pem -noout -ext subjectAltName | sed -n 's,.*client/,,p'")
        ).Output.Trim();
        await Desk.IssueAsync("twin", $"client {keeper} --claim {_id}=all");

        foreach (var thief in (string[])["thief", "twin"])
        {
            await User.FailAsync($"vaultgrid decrypt secret.vault stolen {As(thief)}", NotListed);
            await User.FailAsync($"vaultgrid domain rotate {_id} --user {thief}.pem {As(thief)}", NotListed);
            await User.FailAsync($"vaultgrid key delete {_id} {As(thief)}", NotListed);
        }

        // The enclave refused, not the silo.
        Assert.Contains(Silo.Seen, seen => seen is { Call.Kind: EnclaveCallKind.UseDomain, Answer.Refusal.Code: RefusalCode.CallDenied });
        Assert.Contains(Silo.Seen, seen =>
            seen is { Call.Kind: EnclaveCallKind.RotateDomain, Answer.Refusal.Code: RefusalCode.CallDenied }
        );
        await User.RunAsync($"vaultgrid decrypt secret.vault back {As("keeper")} && cmp secret back");
    }

    [Fact]
    public async Task User_does_only_what_the_list_permits()
    {
        await CreateListedAsync();

        await User.FailAsync($"vaultgrid decrypt secret.vault back {As("writer")}", NotListed);
        await User.FailAsync($"vaultgrid domain rotate {_id} --user writer.pem {As("writer")}", NotListed);
    }

    [Fact]
    public async Task Silo_cannot_change_the_list_in_a_call()
    {
        await CreateListedAsync();
        var others = DomainUsers.Of(new DomainUser(Hash256.Sha256("thief"u8), DomainUsers.AllOperations)).Value;
        Silo.ChangeCall(null, EnclaveCallKind.RotateDomain, call =>
        {
            var rotation = call.Read(RotateDomainCall.Read);
            var asked = (DomainParameters.Rotate)DomainParameters.Parse(rotation.Parameters.Span).Value;
            return call.Instead(rotation with { Parameters = (asked with { Users = others }).ToBytes() });
        });

        await User.FailAsync($"vaultgrid domain rotate {_id} {As("keeper")}", "not those that the call was signed with");
    }

    [Fact]
    public async Task Relay_cannot_pass_off_a_Domain_without_the_list_as_created()
    {
        _chain = await Desk.ChainAsync("operator");
        await Desk.ClientAsync("keeper");
        await Desk.ClientAsync("thief", $"--claim {_id}=all");
        await User.RunAsync($"{Create} {As("thief")}");
        Relay.Replay("POST /domains/*/calls");

        await User.FailAsync($"{Create} --user keeper.pem {As("operator")}", "than the one that was asked for");
    }

    [Fact]
    public async Task Relay_cannot_pass_off_another_rotation_as_the_removal_of_a_user()
    {
        await CreateListedAsync();
        await User.RunAsync($"vaultgrid domain rotate first.json {As("keeper")}");
        Relay.Replay("POST /domains/*/calls");

        await User.FailAsync($"vaultgrid domain rotate first.json --user keeper.pem {As("keeper")}", "another rotation");
    }

    [Fact]
    public async Task Removed_user_is_refused_also_with_an_earlier_revision()
    {
        await CreateListedAsync();

        var removal = await User.RunAsync($"vaultgrid domain rotate {_id} --user keeper.pem {As("keeper")}");

        Assert.Contains("only --new-master shuts a user out", removal.Error, StringComparison.Ordinal);
        await User.FailAsync($"vaultgrid encrypt --domain {_id} secret again.vault {As("writer")}", NotListed);
        await User.FailAsync($"vaultgrid encrypt --domain first.json secret again.vault {As("writer")}", NotListed);
    }

    [Fact]
    public async Task Operator_creates_Domains_only_under_a_Trust_that_names_them()
    {
        _chain = await Desk.ChainAsync("operator");
        await Desk.OperatorAsync("stranger");

        await User.FailAsync($"{Create} {As("stranger")}", "doesn't name the key of");
        var made = await User.JsonAsync($"{Create} {As("operator")}");

        Assert.Null(made["users"] as JsonArray);
        await User.FailAsync($"vaultgrid domain rotate {_id} {As("operator")}", "operator");
    }

    private async Task CreateListedAsync()
    {
        _chain = await Desk.ChainAsync("operator");
        await Desk.ClientAsync("keeper");
        await Desk.ClientAsync("writer");
        await User.RunAsync($"{Create} --user keeper.pem --user writer.pem=encrypt --out first.json {As("operator")}");
        await User.RunAsync($"echo salaries > secret && vaultgrid encrypt --domain {_id} secret secret.vault {As("writer")}");
    }
}
