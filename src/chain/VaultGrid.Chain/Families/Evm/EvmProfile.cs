namespace VaultGrid.Chain.Evm;

/// <summary>What the blocks of a kind of chain mean, by its own source. docs/reference/chain-nodes.md has the same rows.</summary>
/// <param name="Name">What the setting <see cref="ChainSettings.Profile"/> calls it.</param>
/// <param name="Chains">The ids of the chains that have it without that setting.</param>
public sealed record EvmProfile(string Name, IReadOnlyList<ulong> Chains)
{
    /// <summary>Ethereum's, by which a chain without a profile is read.</summary>
    public static EvmProfile Ethereum { get; } =
        new("ethereum", [1, 17000, 31337, 560048, 11155111])
        {
            WithdrawsCoin = true,
            TipsMiner = true,
            CoinLogger = EthereumAddress.Parse("0xfffffffffffffffffffffffffffffffffffffffe").Value,
        };

    /// <summary>All profiles.</summary>
    public static IReadOnlyList<EvmProfile> All { get; } =
    [
        Ethereum,
        new("op-stack", [10, 8453]) { TipsMiner = true },
        new("bnb", [56]),
        new("gnosis", [100, 10200]) { TipsMiner = true },
        new("polygon", [137]),
        new("zksync", [324])
        {
            SponsorsFees = true,
            CoinLogger = EthereumAddress.Parse("0x000000000000000000000000000000000000800a").Value,
        },
        new("arbitrum", [42161]) { SponsorsFees = true },
        new("avalanche", [43114]),
        new("linea", [59144]) { TipsMiner = true },
    ];

    /// <summary>True where a block's withdrawals pay the chain's coin.</summary>
    public bool WithdrawsCoin { get; private init; }

    /// <summary>True where others may pay for a transaction, so that its sender's balance stays the same.</summary>
    public bool SponsorsFees { get; private init; }

    /// <summary>True where the header's <c>miner</c> is paid the tips.</summary>
    public bool TipsMiner { get; private init; }

    /// <summary>The forks that may have repriced its gas, oldest first. Other chains take Ethereum's over in their own time.</summary>
    internal IReadOnlyList<GasFork> Forks { get; } = [GasFork.Glamsterdam];

    /// <summary>
    /// The system addresses that log moves of the coin as a token would (EIP-7708). Nobody can create a token at one, so all count on
    /// every chain.
    /// </summary>
    internal static IReadOnlySet<EthereumAddress> CoinLoggers { get; } =
        All.Select(profile => profile.CoinLogger).OfType<EthereumAddress>().ToHashSet();

    private EthereumAddress? CoinLogger { get; init; }

    /// <summary>The profile that settings name, else that of their chain; null where there is none.</summary>
    public static EvmProfile? Of(ChainSettings settings)
    {
        ArgumentNullException.ThrowIfNull(settings);
        return settings.Profile is { } name
            ? All.FirstOrDefault(profile => profile.Name.Equals(name.Trim(), StringComparison.OrdinalIgnoreCase))
            : All.FirstOrDefault(profile => profile.Chains.Contains(settings.ChainId ?? 0));
    }

    /// <summary>The names of all profiles, for a message.</summary>
    public static string Names => string.Join(", ", All.Select(profile => profile.Name));
}
