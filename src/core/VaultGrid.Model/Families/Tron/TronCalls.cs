using System.Text.RegularExpressions;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;

namespace VaultGrid.Model.Tron;

/// <summary>Has the EVM's decoder read the call of a smart contract, and spells what it says in Tron's addresses.</summary>
internal static partial class TronCalls
{
    // Tron's chain id, under which the decoder finds the tokens.
    private const ulong Number = 728126428;

    public static void Read(TronEffects effects, EthereumAddress contract, byte[] data)
    {
        var list = new EffectList(Number, BookOf(effects.Tokens));
        var call = Call.Of(list, contract, data, effects.Owner);

        // Inner calls would be told in ether, and by the contracts that Ethereum has at well-known addresses.
        if (KnownFunctions.Carries(data))
            call.Unread($"calls {contract}, {CallText.Name(call)}, which carries other calls: {UnreadCall.Unknown}");
        else
            KnownFunctions.ReadFunction(call);

        foreach (var effect in list.ToImmutable())
        {
            var isPlain = ListedPayee.Of(effect with { Source = null }, rules: null) is not null;
            effects.Add(
                effect with
                {
                    Chain = TronEffects.Chain,
                    Text = Respell(effect.Text)!,
                    Asset = Respell(effect.Asset),
                    Beneficiary = Respell(effect.Beneficiary),
                    RevokedFrom = Respell(effect.RevokedFrom),
                    Source = Respell(effect.Source),
                    Contract = Respell(effect.Contract),
                    IsPlainPayment = isPlain,
                }
            );
        }

        foreach (var warning in list.Warnings)
            effects.Warn(Respell(warning)!);
    }

    private static TokenBook BookOf(TokenBook tokens) =>
        TokenBook.BuiltIn.With(
            from token in tokens.All.Concat(TronFamily.Instance.WellKnownTokens)
            where token.ChainName == TronEffects.Chain
            select new Token(EffectList.NameOf(Number), $"{TronAddress.Parse(token.Contract)}", token.Symbol, token.Decimals)
        );

    private static string? Respell(string? text) =>
        text is null
            ? null
            : Address().Replace(text, found => TronAddress.Of(new EthereumAddress(Convert.FromHexString(found.ValueSpan[2..]))));

    [GeneratedRegex(@"\b0x[0-9a-fA-F]{40}\b")]
    private static partial Regex Address();
}
