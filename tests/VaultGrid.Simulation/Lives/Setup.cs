namespace VaultGrid.Simulation;

/// <summary>A grid and its key. The last digit of a seed chooses one.</summary>
internal sealed record Setup(string Name, KeyKind Kind, int Holders, int Nodes)
{
    public static readonly Setup Evm = new("wallet on an EVM chain", KeyKind.Ecdsa, Holders: 3, Nodes: 3) { HasWallet = true };
    private static readonly Setup Bitcoin = Evm with { Name = "wallet on Bitcoin", IsBitcoin = true };

    private static readonly Setup[] All =
    [
        new("shared ECDSA key (3,1)", KeyKind.Ecdsa, Holders: 3, Nodes: 4),
        new("shared ECDSA key (4,1)", KeyKind.Ecdsa, Holders: 4, Nodes: 5),
        new("shared Schnorr key (3,1)", KeyKind.Ed25519, Holders: 3, Nodes: 6),
        new("cluster key", KeyKind.Bip32, Holders: 3, Nodes: 3),
        new("shared ECDSA key across four sites", KeyKind.Ecdsa, Holders: 4, Nodes: 1) { Sites = 4 },
        Evm,
        Evm,
        Bitcoin,
        Bitcoin,
        Evm with
        {
            Name = "wallet of a user's own key",
            Kind = KeyKind.Bip32,
            HasOwnKey = true,
        },
    ];

    public int Sites { get; init; } = 1;

    public bool HasWallet { get; init; }

    public bool IsBitcoin { get; init; }

    public bool HasOwnKey { get; init; }

    /// <summary>True where the dice don't decide that.</summary>
    public bool IsScreened { get; init; }

    /// <summary>Likewise. Such a wallet isn't screened.</summary>
    public bool HasTotal { get; init; }

    /// <summary>The ten thousands give some wallets a fourth holder, other sites, or a screener.</summary>
    public static Setup Of(int seed) =>
        (All[seed % All.Length], seed / 10_000 % 10) switch
        {
            ({ HasWallet: true } wallet, 1 or 2) => wallet with { Name = $"{wallet.Name} with four holders", Holders = 4, Nodes = 4 },
            ({ HasWallet: true, HasOwnKey: false } wallet, 3) => wallet with
            {
                Name = $"{wallet.Name} across four sites",
                Holders = 4,
                Nodes = 1,
                Sites = 4,
            },
            ({ HasWallet: true, HasOwnKey: false } wallet, 4) => wallet with { Name = $"screened {wallet.Name}", IsScreened = true },
            var (usual, _) => usual,
        };
}
