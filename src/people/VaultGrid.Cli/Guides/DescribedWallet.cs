using System.Text.Json.Nodes;
using VaultGrid.Chain;

namespace VaultGrid.Cli.Guides;

/// <summary>A chain, with its settings as the silos get them and as they read them.</summary>
internal sealed record DescribedChain(string Name, JsonObject Written, ChainSettings Settings);

/// <summary>An account of the first key. Without a path it is the key's first on its chain.</summary>
internal sealed record DescribedAccount(string Name, DescribedChain Chain, DerivationPath? Path);

/// <summary>The first day's end: a client sweeps a deposit into an account, which then pays an amount of the chain's coin.</summary>
internal sealed record DescribedTrial(DescribedAccount Account, string Sweeper, string To, string Amount);

/// <summary>What a description says of money.</summary>
internal sealed record DescribedWallet(
    IReadOnlyList<DescribedChain> Chains,
    IReadOnlyList<DescribedAccount> Accounts,
    DescribedTrial? Trial
)
{
    /// <summary>Where a shared first key may sign.</summary>
    public string[] Paths => HasTestBitcoin ? [.. UsualPaths, "m/84/1/*/*/*"] : UsualPaths;

    /// <summary>As the officer confirms it.</summary>
    public IEnumerable<Report.Part> Lines
    {
        get
        {
            foreach (var chain in Chains)
                yield return new Report.Part.Field($"chain {chain.Name}", chain.Written.ToJsonString());
            foreach (var account in Accounts)
                yield return new Report.Part.Field($"account {account.Name}", $"on {account.Chain.Name} {account.Path}".TrimEnd());
            if (Trial is { } trial)
                yield return new Report.Part.Field(
                    "trial",
                    $"{trial.Sweeper} sweeps, and {trial.Account.Name} pays {trial.Amount} to {trial.To}"
                );
        }
    }

    private static string[] UsualPaths => ["m/44/60/*/0/*", "m/84/0/*/*/*"];

    private bool HasTestBitcoin => Chains.Any(chain => chain.Settings.Network is not (null or Crypto.Bitcoin.BitcoinNetwork.Mainnet));
}
