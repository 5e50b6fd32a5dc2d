using VaultGrid.Ceremony.Authorities;
using VaultGrid.Client;
using VaultGrid.Crypto;
using VaultGrid.Enclave.Contracts;
using VaultGrid.LocalGrid;
using VaultGrid.Model.Certificates;

namespace VaultGrid.Cli.Tests.Lying;

/// <summary>A thief has a copy of the CAs' directory with its passphrase, and the silo.</summary>
public sealed class StolenCaTests(LyingGrid grid) : LyingGridTest(grid)
{
    private const string Accounts = "vaultgrid key accounts treasury --cluster 1";
    private const string Steal = "cp -r \"$C/ca\" stolen";

    [Fact]
    public async Task No_CA_moves_the_clock()
    {
        await User.RunAsync(Steal);
        using var passphrase = SecretBytes.Take(File.ReadAllBytes(Real.Ceremony.PassphraseFile).AsSpan().TrimEnd("\n"u8));
        var later = new ManualTime(DateTimeOffset.UtcNow.AddDays(100));
        using var stolen = GridAuthorities.Open(User.PathOf("stolen"), new AuthorityOptions(), later).Value;
        var enclave = Silo.Enclave(Node(1, 1));
        foreach (var authority in stolen.Authorities)
        {
            var ahead = new AuthorityBundle([], [stolen.RefreshList(authority.Identity, passphrase).Value.Der]);
            Assert.Equal(
                RefusalCode.RevocationsMalformed,
                (await enclave.AskAsync(new AddAuthoritiesCall(ahead.ToBytes()), Cancel)).Refusal?.Code
            );
            var published = await Real.Client.PublishAuthoritiesAsync(new AuthorityFile(ahead.ToPem()), Cancel);
            Assert.Equal(RefusalCode.RevocationsMalformed, published.Refusal?.Code);
        }

        File.WriteAllText(User.PathOf("ahead.pem"), stolen.Bundle().ToPem());
        await User.FailAsync("vaultgrid ca bundle ahead.pem --publish", "more than an hour ahead");
        Assert.True((await enclave.AskAsync(new StatusCall(), Cancel)).Value.Time <= DateTimeOffset.UtcNow);
        await User.RunAsync(Accounts);
    }

    [Fact]
    public async Task Stolen_root_names_no_successor_and_does_not_block_its_own()
    {
        await using var own = await LyingGrid.StartAsync(new LocalGridOptions { Nodes = 2 });
        using var user = new GridUser(own);
        user.Environment["VAULTGRID_PINS"] = own.Real.Ceremony.PinsFile;
        const string Rotate = "root --unsafe-fast-passphrase --out";
        await user.RunAsync($"{Steal} && vaultgrid ca revoke stolen --identity vaultgrid://ca/admin");
        await user.RunAsync($"vaultgrid ca rotate stolen {Rotate} theirs && vaultgrid ca bundle stolen --out theirs.pem");
        var theirs = AuthorityBundle.ParsePem(File.ReadAllText(user.PathOf("theirs.pem"))).Value.ToBytes();
        Assert.Contains("lacks Root 2", (await user.TryAsync("vaultgrid ca bundle theirs.pem --publish")).Output, StringComparison.Ordinal);
        var enclave = own.Silo.Enclave(Node(1, 1));
        Assert.Null((await enclave.AskAsync(new AddAuthoritiesCall(theirs), Cancel)).Refusal);
        Assert.Equal(0ul, (await enclave.AskAsync(new StatusCall(), Cancel)).Value.RootChanges);

        await user.RunAsync($"vaultgrid ca rotate \"$C/ca\" {Rotate} ours && vaultgrid ca bundle \"$C/ca\" --out ours.pem");
        const string Change = "vaultgrid request new change-root --cluster 1 --admins \"$C/admins.json\" --authorities ours.pem";
        await user.FailAsync($"vaultgrid request execute {await user.ApprovedAsync(Change)}", "all 3 administrators");
        var done = await user.JsonAsync($"vaultgrid request execute {await user.ApprovedAsync(Change, approvals: 3)}");
        Assert.Equal(2, done["confirmedBy"]!.AsArray().Count);

        // The user's bundle has the old Root alone: the new one counts by the record's approvals, and by nothing else.
        await user.RunAsync(Accounts);
        own.Relay.Change("GET /clusters/1/records", json =>
        {
            foreach (var record in json["records"]!.AsArray().Where(record => record!["approvals"]!.AsArray().Count == 3))
                record!["approvals"]!.AsArray().RemoveRange(1, 2);
        });
        await user.FailAsync(Accounts, "another Root");
        own.BeHonest();
    }
}
