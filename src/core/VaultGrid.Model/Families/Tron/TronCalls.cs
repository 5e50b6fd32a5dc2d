using System.Text.RegularExpressions;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Effects;

namespace VaultGrid.Model.Tron;

/// <summary>Has the EVM's decoder read the call of a smart contract, and spells what it says in Tron's addresses.</summary>
internal static partial class TronCalls
{
    // Tron's chain id, under which the decoder finds the tokens.
    private const ulong Number = 728126428;

    // The functions of TRC-20, with the number of addresses that their arguments begin with.
    private static readonly (AbiFunction Function, int Addresses)[] Trc20 =
    [
        (new("transfer(address,uint256)"), 1),
        (new("transferFrom(address,address,uint256)"), 2),
        (new("approve(address,uint256)"), 1),
        (new("increaseAllowance(address,uint256)"), 1),
        (new("decreaseAllowance(address,uint256)"), 1),
    ];

    public static void Read(TronEffects effects, EthereumAddress contract, byte[] data)
    {
        var list = Decode(effects, contract, data);
        Effect? asCall = null;
        if (list.ToImmutable() is [{ Kind: EffectKind.Call } unread] && WithoutPrefixes(data) is { } plain)
        {
            asCall = Respell(unread);
            list = Decode(effects, contract, plain);
        }

        foreach (var effect in list.ToImmutable())
            effects.Add(asCall is null ? Respell(effect) : Respell(effect) with { Data = data, AsCall = asCall });
        foreach (var warning in list.Warnings)
            effects.Warn(Respell(warning)!);
    }

    // Some libraries leave Tron's prefix before an address. A token cuts the word to 20 bytes or fails, so nobody else is paid.
    // Returns null unless the rest is exactly a call of TRC-20.
    private static byte[]? WithoutPrefixes(byte[] data)
    {
        var (function, addresses) = Array.Find(Trc20, known => known.Function.Selector == AbiFunction.SelectorOf(data));
        byte[] plain = [.. data];
        for (var word = 1; word <= addresses; word++)
        {
            var place = AbiFunction.SelectorLength + (word * UInt256.Size) - EthereumAddress.Size - 1;
            if (place < plain.Length && plain[place] == TronAddress.Prefix)
                plain[place] = 0;
        }

        return function?.Arguments(plain) is null ? null : plain;
    }

    private static EffectList Decode(TronEffects effects, EthereumAddress contract, byte[] data)
    {
        var list = new EffectList(Number, BookOf(effects.Tokens));
        var call = Call.Of(list, contract, data, effects.Owner);

        // Inner calls would be told in ether, and by the contracts that Ethereum has at well-known addresses.
        if (KnownFunctions.Carries(data))
            call.Unread($"calls {contract}, {CallText.Name(call)}, which carries other calls: {UnreadCall.Unknown}");
        else
            KnownFunctions.ReadFunction(call);
        return list;
    }

    private static Effect Respell(Effect effect) =>
        effect with
        {
            Chain = TronEffects.Chain,
            Text = Respell(effect.Text)!,
            Asset = Respell(effect.Asset),
            Beneficiary = Respell(effect.Beneficiary),
            RevokedFrom = Respell(effect.RevokedFrom),
            Source = Respell(effect.Source),
            Contract = Respell(effect.Contract),
            Loss = Respell(effect.Loss),
            IsPlainPayment = ListedPayee.Of(effect with { Source = null }, rules: null) is not null,
        };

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
