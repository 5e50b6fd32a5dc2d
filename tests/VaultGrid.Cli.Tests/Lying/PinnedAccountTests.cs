using System.Text.Json.Nodes;

namespace VaultGrid.Cli.Tests.Lying;

/// <summary>The relay calls a wallet account a user's own, so that no enclave is asked about it.</summary>
public sealed class PinnedAccountTests(LyingGrid grid) : LyingGridTest(grid)
{
    private const string Ours = "0x70997970C51812dc3A010C7d01b50e0d17dc79C8";
    private const string Theirs = "0x3C44CdDdB6a900fa2b585dd299e03d12FA4293BC";

    // BIP-84's test vector with its first address, and another key of the same depth from BIP-86's.
    private const string OurAddress = "bc1qcr8te4kr609gcawutmrza0j4xv80jy8z306fyu";
    private const string OurXpub =
        "xpub6CatWdiZiodmUeTDp8LT5or8nmbKNcuyvz7WyksVFkKB4RHwCD3XyuvPEbvqAQY3rAPshWcMLoP2fMFMKHPJ4ZeZXYVUhLv1VMrjPC7PW6V";
    private const string TheirXpub =
        "xpub6BgBgsespWvERF3LHQu6CnqdvfEvtMcQjYrcRzx53QJjSxarj2afYWcLteoGVky7D3UKDP9QyrLprQ3VCECoY49yfdDEHGCtMMj92pReUsQ";

    [Fact]
    public async Task Relay_cannot_pass_its_address_off_as_a_users_own()
    {
        var account = Serve("eip155:1", Theirs, "m/44'/60'/0'/0/0");

        Assert.Empty((await User.FailAsync("vaultgrid wallet show savings", "the pins don't have it")).Output);
        await User.FailAsync("vaultgrid wallet list", "'savings' is left out");
        await User.FailAsync($"vaultgrid wallet open savings --chain eip155:1 --own-key {Ours}", "with another key or path");

        // None of these has pinned the relay's address.
        account["address"] = Ours;
        await User.RunAsync($"vaultgrid wallet open savings --chain eip155:1 --own-key {Ours} && vaultgrid wallet show savings");
    }

    [Fact]
    public async Task Relay_cannot_show_its_xpub_beside_the_pinned_address()
    {
        var account = Serve("bitcoin:mainnet", OurAddress, "m/84'/0'/0'");
        account["extendedPublicKey"] = OurXpub;
        await User.RunAsync($"vaultgrid wallet open savings --chain bitcoin --own-key {OurXpub} --path \"m/84'/0'/0'\"");
        await User.RunAsync("vaultgrid wallet show savings");

        account["extendedPublicKey"] = TheirXpub;

        await User.FailAsync("vaultgrid wallet show savings --json", "doesn't lead to its address");
    }

    [Fact]
    public async Task Account_of_an_unknown_family_is_not_pinned_and_gets_no_payee()
    {
        const string Unknown = "unknown chain 'cosmos:cosmoshub-4'";
        var account = Serve("cosmos:cosmoshub-4", Ours, "m/44'/60'/0'/0/0");
        await User.FailAsync($"vaultgrid wallet open savings --chain cosmos --own-key {Ours}", Unknown);

        (account["keyId"], account["clusters"]) = ("treasury", new JsonArray("1"));
        await User.FailAsync($"unset VAULTGRID_PINS; vaultgrid wallet book add savings {Theirs} --purpose payee --out book.json", Unknown);
    }

    private JsonObject Serve(string chain, string address, string path)
    {
        var account = new JsonObject
        {
            ["name"] = "savings",
            ["chain"] = chain,
            ["address"] = address,
            ["path"] = path,
            ["clusters"] = new JsonArray(),
            ["payments"] = 0,
        };
        Relay.ShowAccount(account);
        return account;
    }
}
