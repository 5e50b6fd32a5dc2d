namespace VaultGrid.Client;

/// <summary>The chain families whose events can be verified.</summary>
internal static class OwnChains
{
    public static OwnChain Of(ChainSettings settings) =>
        settings switch
        {
            { ChainId: not null } => new OwnEvmChain(settings),
            { Network: not null } => new OwnBitcoinChain(settings),
            _ => throw new ArgumentException($"Events of {settings.ChainName().Value} can't be verified.", nameof(settings)),
        };
}
