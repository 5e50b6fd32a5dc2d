using VaultGrid.Grains.Approvals;

namespace VaultGrid.Grains.Wallets;

/// <summary>Tells what a screened key's signature spends on one chain.</summary>
internal interface IChainGate
{
    /// <summary>Null where it spends nothing that is watched here. <paramref name="named"/> is the chain that its bytes name.</summary>
    Task<Outcome<Passage>?> CheckAsync(string named, Spending spending, CancellationToken cancellationToken);
}

/// <summary>A signature may be made, once its outflow is reserved if it has one.</summary>
internal sealed record Passage(Outflow? Outflow)
{
    public static Passage Free { get; } = new(Outflow: null);

    public static Outcome<Passage> Unless(Refusal? refusal) => refusal is null ? Free : refusal;
}

/// <summary>Opens a chain's gate for screened funds. Every <see cref="ChainLink"/> implements it.</summary>
internal interface IGateFactory
{
    IChainGate CreateHeldFundsGuard(GateBooks books);
}
