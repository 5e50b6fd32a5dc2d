using VaultGrid.Crypto.Ethereum;

namespace VaultGrid.Model.Effects;

/// <summary>What signing typed data (EIP-712) means.</summary>
public static class TypedDataReading
{
    /// <summary>Reads typed data for the account that signs it.</summary>
    /// <param name="data">The data.</param>
    /// <param name="path">The account's path.</param>
    /// <param name="tokens">The tokens whose amounts are told in whole units.</param>
    public static SigningReading Of(TypedData data, DerivationPath path, TokenBook tokens)
    {
        ArgumentNullException.ThrowIfNull(data);
        ArgumentNullException.ThrowIfNull(path);
        ArgumentNullException.ThrowIfNull(tokens);

        // No chain has the id 0: contracts that accept it mean every chain.
        var chain = data.Domain.ChainId is { IsZero: false } id && id.TryToUInt64(out var number) ? number : (ulong?)null;
        var list = new EffectList(chain, tokens);
        var call = new Call(list, data.Domain.VerifyingContract, null)
        {
            Function = data.TypeHash.ToString(),
            Arguments = data.EncodedMessage,
        };
        var nonce = call.Contract is null ? null : KnownMessages.Read(call, data);
        if (list.IsEmpty)
            TellUnknown(call, data);
        return new SigningReading
        {
            Parts = [new SigningPart(path, data.Digest)],
            Effects = list.ToImmutable(),
            Warnings = [.. list.Warnings, .. Warnings(data, chain)],
            Spends = nonce is null || chain is null ? [] : [$"{list.Chain}/{call.Contract}/{nonce}"],
        };
    }

    private static void TellUnknown(Call call, TypedData data)
    {
        AllowanceSigns.WarnOf(call.List, data);
        if (DescribedText.Of(call, data) is { } described)
        {
            call.Unread(described);
            return;
        }

        var contract = call.Contract?.ToString() ?? "no contract that it names";
        var text = $"signs a message of type {data.TypeName} for {contract}, of which nobody can say here what it lets happen";
        UnreadCall.Tell(call, text, guess =>
        {
            if (guess.Contract is not null)
                _ = KnownMessages.Read(guess, data);
            return !guess.List.IsEmpty;
        });
    }

    private static IEnumerable<string> Warnings(TypedData data, ulong? chain)
    {
        if (data.Domain.ChainId is null)
            yield return data.Domain.Salt is { } salt
                ? $"names no chain, only the salt {salt}: check where the signature is good"
                : "bound to no chain: the signature is good wherever the contract has this address";
        else if (chain is null || EthereumChain.Known(chain.Value) is null)
            yield return $"chain {data.Domain.ChainId} is not one of the well-known: check which chain this is";
    }
}
