using System.Collections.Immutable;
using VaultGrid.Crypto.Ethereum;
using VaultGrid.Model.Json;

namespace VaultGrid.Model.Effects;

/// <summary>A function that is called, or a message that is signed for a contract: the parts and words that its effects share.</summary>
/// <param name="List">Where the effects go.</param>
/// <param name="Contract">The contract; null for a plain payment.</param>
/// <param name="Account">Who calls; null for the account that signs.</param>
internal sealed record Call(EffectList List, EthereumAddress? Contract, EthereumAddress? Account)
{
    /// <summary>The selector or the type's hash.</summary>
    public string? Function { get; init; }

    /// <summary>The whole words behind it.</summary>
    public ReadOnlyMemory<byte> Arguments { get; init; }

    /// <summary>All of a call's data; empty for a message.</summary>
    public ReadOnlyMemory<byte> Data { get; init; }

    /// <summary>The coins that come with the call.</summary>
    public UInt256 Value { get; init; }

    /// <summary>The calls that this one is inside of, outermost first.</summary>
    public ImmutableArray<CallFrame> Via { get; init; } = [];

    /// <summary>The contract of a call that has one.</summary>
    public EthereumAddress Callee => Contract ?? throw new InvalidOperationException("A plain payment calls no contract.");

    /// <summary>True where the contract is known to be an ERC-20. A named token without decimals may be a collection of NFTs.</summary>
    public bool IsFungible => List.Find(Callee) is { Decimals: > 0 };

    /// <summary>A call of these bytes, before anybody knows what it does.</summary>
    public static Call Of(EffectList list, EthereumAddress contract, ReadOnlyMemory<byte> data, EthereumAddress? account)
    {
        var call = new Call(list, contract, account) { Data = data };
        if (data.Length < AbiFunction.SelectorLength)
            return call;
        var words = data[AbiFunction.SelectorLength..];
        return call with
        {
            Function = Hex.Encode(data.Span[..AbiFunction.SelectorLength]),
            Arguments = words[..(words.Length / UInt256.Size * UInt256.Size)],
        };
    }

    /// <summary>A call that this one carries.</summary>
    public Call Inner(EthereumAddress contract, ReadOnlyMemory<byte> data, EthereumAddress? account) =>
        Of(List, contract, data, account) with
        {
            Via = Via.Add(new CallFrame(Callee.ToString(), Function, Arguments)),
        };

    /// <summary>The call's coins go to somebody; to null for the contract that is created.</summary>
    public void PaysCoin(EthereumAddress? to)
    {
        var token = to is { } payee ? List.Find(payee) : null;
        var what = $"{EtherAmount.ToEther(Value)} {List.Coin}{Whose(Account)}";
        var text =
            token is { IsWrappedCoin: true } && (Data.IsEmpty || VaultFunctions.Deposit.Arguments(Data) is not null)
                ? $"wraps {what} in {token.Symbol} ({to})"
                : $"pays {what} to {to?.ToString() ?? "the contract that it creates"}";
        var loss = (to, token) switch
        {
            _ when Value.IsZero => null,
            (_, { IsWrappedCoin: false }) => $"{to} is the contract of {token.Symbol}: coins that are sent there are lost",
            ({ IsZero: true }, _) when Via.IsEmpty => TransactionWarnings.ToZeroAddress,
            ({ IsZero: true }, _) => "an inner call pays the zero address: coins that are sent there are lost",
            _ => null,
        };
        Transfers(text, Effect.Coin, Value, to, from: null, loss);
    }

    /// <summary>A token goes to somebody.</summary>
    public void Pays(EthereumAddress token, UInt256 amount, EthereumAddress to, EthereumAddress? from, string more = "") =>
        Moves(token, EffectList.Quantity(amount), to, from, $"pays {List.Payment(token, amount)}{Whose(from)} to {to}{more}");

    /// <summary>A token goes to somebody, told in the caller's words.</summary>
    public void Moves(EthereumAddress token, UInt256? amount, EthereumAddress to, EthereumAddress? from, string text)
    {
        string? loss = null;
        if (to.IsZero)
            loss = "the token recipient is the zero address: tokens sent there are lost";
        else if (to == token || List.Find(to) is not null)
            loss = $"the token recipient {to} is a token's contract: tokens sent there are mostly lost";
        Transfers(text, token.ToString(), amount, to, from, loss);
    }

    /// <summary>Somebody may take tokens from now on.</summary>
    /// <param name="token">The token.</param>
    /// <param name="amount">Up to how much; null for everything.</param>
    /// <param name="spender">Who.</param>
    /// <param name="owner">Whose; null for the account that signs.</param>
    /// <param name="more">What follows in the text, such as until when.</param>
    public void Allows(EthereumAddress token, UInt256? amount, EthereumAddress spender, EthereumAddress? owner, string more = "")
    {
        var what = $"{List.Amount(token, amount)}{Whose(owner)}";
        var text = amount is null
            ? $"UNLIMITED: lets {spender} take {what}, now and later{more}"
            : $"lets {spender} take up to {what}{more}";
        Tell(EffectKind.Allowance, text, token.ToString(), amount, spender, owner);
        if (amount is null)
            List.Warn($"UNLIMITED APPROVAL: {spender} may take {what}, now and later");
    }

    /// <summary>Somebody may no longer take tokens.</summary>
    public void Revokes(EthereumAddress token, EthereumAddress spender, EthereumAddress? owner, string more = "")
    {
        var name = List.Find(token)?.Symbol ?? "the token";
        Restricts(token, spender, owner, $"takes back what {spender} may take of {name} ({token}){Whose(owner)}{more}");
    }

    /// <summary>A permission shrinks or ends, told in the caller's words. The spender is null where it isn't named.</summary>
    public void Restricts(EthereumAddress token, EthereumAddress? spender, EthereumAddress? owner, string text) =>
        List.Add(EffectOf(EffectKind.Revocation, text, owner) with { Asset = token.ToString(), RevokedFrom = spender?.ToString() });

    /// <summary>Who controls the contract changes.</summary>
    /// <returns>True, as a <see cref="FunctionReading"/> answers.</returns>
    public bool Controls(string text, EthereumAddress? beneficiary = null)
    {
        Tell(EffectKind.Ownership, text, beneficiary);
        List.Warn($"changes who controls {Callee}");
        return true;
    }

    /// <summary>Nobody here knows what happens.</summary>
    public void Unread(string text) =>
        List.Add(EffectOf(EffectKind.Call, text, null) with { HidesCalls = KnownFunctions.Carries(Data.Span) });

    /// <summary>The Safe that is called pays for gas, without a limit. The payee is null for whoever hands the transaction in.</summary>
    public void Refunds(string asset, EthereumAddress? payee, string text) =>
        List.Add(
            EffectOf(EffectKind.Transfer, text, Contract) with
            {
                Asset = asset,
                Amount = null,
                Beneficiary = payee?.ToString(),
                IsRefund = true,
            }
        );

    /// <summary>Something happens that moves no asset.</summary>
    public void Tell(EffectKind kind, string text, EthereumAddress? beneficiary = null) =>
        Tell(kind, text, null, UInt256.Zero, beneficiary);

    /// <summary>Something happens with an asset; its amount is null for all of it.</summary>
    public void Tell(
        EffectKind kind,
        string text,
        string? asset,
        UInt256? amount,
        EthereumAddress? beneficiary,
        EthereumAddress? source = null
    ) => List.Add(EffectOf(kind, text, source) with { Asset = asset, Amount = amount, Beneficiary = beneficiary?.ToString() });

    /// <summary>A time as contracts have it, in seconds since 1970.</summary>
    public static string Time(UInt256 seconds) =>
        seconds.TryToUInt64(out var number) && number <= (ulong)DateTimeOffset.MaxValue.ToUnixTimeSeconds()
            ? UtcTime.Format(DateTimeOffset.FromUnixTimeSeconds((long)number))
            : "the end of time";

    /// <summary>The words that name an asset's owner; empty for the account that signs.</summary>
    public static string Whose(EthereumAddress? owner) => owner is { } account ? $" of {account}" : "";

    private void Transfers(string text, string asset, UInt256? amount, EthereumAddress? to, EthereumAddress? from, string? loss)
    {
        List.Add(
            EffectOf(EffectKind.Transfer, text, from) with
            {
                Asset = asset,
                Amount = amount,
                Beneficiary = to?.ToString(),
                Loss = loss,
            }
        );
        if (loss is not null)
            List.Warn(loss);
    }

    private Effect EffectOf(EffectKind kind, string text, EthereumAddress? source) =>
        new()
        {
            Kind = kind,
            Chain = List.Chain,
            Text = text,
            Source = (source ?? Account)?.ToString(),
            Contract = Contract?.ToString(),
            Function = Function,
            Arguments = Arguments,
            Data = Data,
            Via = Via,
        };
}
