using VaultGrid.Chain;

namespace VaultGrid.Grains.Wallets;

/// <summary>The chain families that the wallet serves. A family that is only signed for needs no row.</summary>
internal static class ChainLinks
{
    private static readonly Dictionary<
        ChainFamily,
        Func<string, ChainSettings, TimeProvider, HttpMessageHandler?, BlockchainAdapter>
    > Table = new()
    {
        [EvmFamily.Instance] = (name, settings, time, handler) => new EvmLink(name, settings, time, handler),
        [BitcoinFamily.Instance] = (name, settings, time, handler) => new BitcoinLink(name, settings, time, handler),
    };

    /// <summary>The link to a chain of the silo's settings; a refusal where they have a fault, or the family has no wallet.</summary>
    public static Outcome<ChainLink> Open(string name, ChainSettings settings, TimeProvider time, HttpMessageHandler? handler = null) =>
        settings
            .ChainName()
            .Then(ChainFamilies.Of)
            .Then<ChainLink>(family =>
                Table.TryGetValue(family, out var open)
                    ? open(name, settings, time, handler)
                    : new Refusal(RefusalCode.InputUnsupported, $"the wallet has no accounts on {family.Name}")
            );
}
