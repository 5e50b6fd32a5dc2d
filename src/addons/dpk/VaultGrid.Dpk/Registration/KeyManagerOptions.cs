namespace VaultGrid.Dpk;

/// <summary>The terms on which a key manager registers devices.</summary>
public sealed record KeyManagerOptions
{
    /// <summary>
    /// The manager's own key, by which devices know it. Where the file is missing, a new key is made and stored on the chain.
    /// </summary>
    public required string KeyFile { get; init; }

    /// <summary>
    /// The wei that must be paid for an identity before it gets a token; 0.01 ETH by default. It should cover the grant and the owner's
    /// gas.
    /// </summary>
    public UInt256 Fee { get; init; } = EtherAmount.WeiPerEther / 100;

    /// <summary>The wei that a new device's wallet is given, at most its fee; 0.005 ETH by default.</summary>
    public UInt256 Grant { get; init; } = EtherAmount.WeiPerEther / 200;

    /// <summary>
    /// Revoked UUIDs that may be registered again, each by one new wallet; none by default. A gateway's identity also stands for the
    /// devices that its revocation has freed.
    /// </summary>
    public IReadOnlyCollection<(DeviceId Id, EthereumAddress Wallet)> Reinstated { get; init; } = [];

    /// <summary>The owner's account in the grid's wallet, which then sends its transactions; by default the manager sends them.</summary>
    public OwnerWallet? Wallet { get; init; }

    /// <summary>How control of domains and addresses is checked.</summary>
    public ControlOptions Control { get; init; } = new();

    /// <summary>A mobile operator whose subscribers get tokens by their SIM cards; none by default.</summary>
    public IBootstrappingServer? Subscribers { get; init; }

    /// <summary>Is told of every token, transaction and refusal.</summary>
    public Action<string>? Log { get; init; }

    /// <summary>The clock of tokens and challenges.</summary>
    public TimeProvider Time { get; init; } = TimeProvider.System;
}
