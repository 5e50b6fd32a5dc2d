using VaultGrid.Chain;

namespace VaultGrid.Operations.Tests.Exchange;

/// <summary>A chain on the exchange's day, as the customers use it. It never asks the grid, so its word can judge the ledger.</summary>
internal interface IDayChain : IAsyncDisposable
{
    /// <summary>The name of the chain, and of the exchange's account on it.</summary>
    string Name { get; }

    ChainSettings Settings { get; }

    /// <summary>The assets that customers withdraw.</summary>
    IReadOnlyList<string> Withdrawn { get; }

    /// <summary>How many kinds of deposits there are. The first ones are plain, one for each of <see cref="Withdrawn"/>.</summary>
    int Kinds { get; }

    /// <summary>An address on the screener's list.</summary>
    string ListedSender { get; }

    /// <summary>A deposit of the coin by <see cref="ListedSender"/>, with the next block.</summary>
    Task DepositListedAsync(string customer, string address);

    /// <summary>The exchange's own money, with the next block.</summary>
    Task FundAsync(string address);

    /// <summary>A deposit of a random amount, or something that looks like one, with the next block.</summary>
    Task DepositAsync(string customer, string address, int kind);

    /// <summary>Mines a block, and gives its height.</summary>
    Task<long> MineAsync();

    /// <summary>Replaces the newest two blocks.</summary>
    Task ReorganiseAsync();

    /// <summary>The customers' deposits that the chain has now.</summary>
    Task<List<Credit>> CreditsAsync();

    string NewPayee();

    /// <summary>The sum that these addresses hold.</summary>
    Task<decimal> HeldAsync(IEnumerable<string> addresses, string asset);

    /// <summary>The addresses of an account that are no customer's.</summary>
    IEnumerable<string> OwnAddresses(WalletAccountStatus account);
}

internal sealed record Credit(string Customer, string Asset, decimal Amount);
